import { asName, asRecord } from '../lib/json';
import { PersistentVolumeFacts, StorageClassFacts } from '../model';

const AZURE_LOCAL = 'localdisk.csi.acstor.io';
const LONGHORN = 'driver.longhorn.io';
const EBS = ['ebs.csi.aws.com', 'ebs.csi.eks.amazonaws.com'];

/** The CSI drivers that keep no data on a node. */
const NETWORK_DRIVERS = new Set([
  ...EBS,
  'efs.csi.aws.com',
  'fsx.csi.aws.com',
  'pd.csi.storage.gke.io',
  'filestore.csi.storage.gke.io',
  'disk.csi.azure.com',
  'file.csi.azure.com',
  'csi.hetzner.cloud',
  'dobs.csi.digitalocean.com',
  'cinder.csi.openstack.org',
  'nfs.csi.k8s.io',
  'smb.csi.k8s.io',
]);

/** The sources that preceded those drivers. */
const NETWORK_SOURCES = new Set([
  'awsElasticBlockStore',
  'gcePersistentDisk',
  'azureDisk',
  'azureFile',
  'cinder',
]);

/** These keep their copies on several hosts, and may limit a volume to some nodes. Rook prefixes Ceph's names. */
const REPLICATING_DRIVER =
  /(?:^|\.)(?:rbd|cephfs)\.csi\.ceph\.com$|^csi\.vsphere\.vmware\.com$|^driver\.longhorn\.io$/;

type Volume = Pick<PersistentVolumeFacts, 'driver' | 'source'>;

/** Whether a volume is known to depend on no node, whatever its node affinity says. */
export function isNetworkDisk({ driver = '', source }: Volume): boolean {
  return NETWORK_DRIVERS.has(driver) || NETWORK_SOURCES.has(source);
}

/** Whether nothing is known about where a CSI driver keeps its data. */
export function hasUnknownDriver(volume: Volume): boolean {
  const { driver } = volume;
  return (
    driver !== undefined &&
    !isNetworkDisk(volume) &&
    !REPLICATING_DRIVER.test(driver)
  );
}

export function isEbsVolume({ driver = '', source }: Volume): boolean {
  return EBS.includes(driver) || source === 'awsElasticBlockStore';
}

/**
 * What a driver's attributes say of a volume that has one copy, on one node.
 * These drivers need not give such a volume a node affinity.
 */
export function projectSingleCopy(
  csi: unknown,
  annotations: unknown,
): Pick<PersistentVolumeFacts, 'singleCopy' | 'pinnedToNodes'> {
  const { driver, volumeAttributes } = asRecord(csi) ?? {};
  const attributes = asRecord(volumeAttributes) ?? {};
  if (driver === LONGHORN) {
    if (attributes.dataLocality === 'strict-local')
      return { singleCopy: 'holds-pod' };
    return Number(attributes.numberOfReplicas) === 1
      ? { singleCopy: 'unknown-node' }
      : {};
  }
  if (driver !== AZURE_LOCAL) return {};
  // The driver treats every other value as its default, `availability`.
  if (attributes[`${AZURE_LOCAL}/failover-mode`] !== 'durability')
    return { singleCopy: 'lost-on-move' };
  const node = asName(
    asRecord(annotations)?.[`${AZURE_LOCAL}/selected-node`] ??
      attributes[`${AZURE_LOCAL}/selected-initial-node`],
    253,
  );
  return node ? { pinnedToNodes: [node] } : { singleCopy: 'holds-pod' };
}

/** If several StorageClasses are the default, Kubernetes uses the newest. */
export function defaultStorageClass(
  classes: StorageClassFacts[],
): StorageClassFacts | undefined {
  return classes
    .filter(({ isDefault }) => isDefault)
    .sort((a, b) =>
      (b.creationTimestamp ?? '').localeCompare(a.creationTimestamp ?? ''),
    )[0];
}
