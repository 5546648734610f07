import { asTextMap } from '../lib/json';
import { CopyLocation } from '../model';

/** Where a CSI driver stores its snapshots, as its source or documentation states. @internal */
export interface SnapshotDriver {
  name: RegExp;
  location: CopyLocation;
  /** Other locations. The first applies whose parameter of the VolumeSnapshotClass or the StorageClass matches. */
  unless?: Array<{
    of: 'snapshotClass' | 'storageClass';
    /** In lower case. */
    key: string;
    /** An absent parameter is empty. */
    value: RegExp;
    location: CopyLocation;
  }>;
  /** Set if it copies the live files one after another. */
  isNotAtomic?: true;
  /** How many snapshots a volume can have by default. */
  maxSnapshots?: number;
  /** A parameter that the StorageClass needs, and what happens without it. */
  requires?: { key: string; value: RegExp; otherwise: string };
}

const when = (
  key: string,
  value: RegExp,
  location: CopyLocation,
  of: 'snapshotClass' | 'storageClass' = 'snapshotClass',
) => ({ of, key, value, location });

/** Portworx and Mayastor keep one replica by default. */
const ONE_REPLICA = when('repl', /^1?$/, 'node', 'storageClass');

/** An administrator states the location of any other driver. */
export const SNAPSHOT_DRIVERS: readonly SnapshotDriver[] = [
  {
    name: /^ebs\.csi\.(aws|eks\.amazonaws)\.com$/,
    location: 'remote',
    unless: [when('outpostarn', /./, 'storage')],
  },
  { name: /^pd\.csi\.storage\.gke\.io$/, location: 'remote' },
  { name: /^dobs\.csi\.digitalocean\.com$/, location: 'remote' },
  {
    // AKS deletes the default resource group with the cluster.
    name: /^disk\.csi\.azure\.com$/,
    location: 'storage',
    unless: [when('resourcegroup', /./, 'remote')],
  },
  {
    name: /^cinder\.csi\.openstack\.org$/,
    location: 'storage',
    unless: [when('type', /^backup$/, 'remote')],
  },
  { name: /(^|\.)(rbd|cephfs)\.csi\.ceph\.com$/, location: 'storage' },
  { name: /^csi\.vsphere\.vmware\.com$/, location: 'storage', maxSnapshots: 3 },
  {
    name: /^pxd\.portworx\.com$/,
    location: 'storage',
    unless: [
      when('csi.openstorage.org/snapshot-type', /^cloud$/, 'remote'),
      ONE_REPLICA,
    ],
  },
  {
    name: /^driver\.longhorn\.io$/,
    location: 'remote',
    unless: [when('type', /^snap$/, 'volume'), when('type', /^bi$/, 'storage')],
  },
  { name: /^topolvm\.io$/, location: 'node' },
  {
    name: /^local\.csi\.openebs\.io$/,
    location: 'node',
    requires: {
      key: 'thinprovision',
      value: /^yes$/,
      otherwise:
        'OpenEBS LVM restores no snapshot of a thick volume, and expands no thick volume that has one. Move the data to a StorageClass with thinProvision: "yes".',
    },
  },
  { name: /^zfs\.csi\.openebs\.io$/, location: 'volume' },
  {
    name: /^io\.openebs\.csi-mayastor$/,
    location: 'storage',
    unless: [ONE_REPLICA],
  },
  { name: /^hostpath\.csi\.k8s\.io$/, location: 'node', isNotAtomic: true },
  { name: /^nfs\.csi\.k8s\.io$/, location: 'storage', isNotAtomic: true },
];

/** Keeps only the parameters that the driver's entry reads, because others can hold credentials. */
export function projectDriverParameters(
  driver: string,
  raw: unknown,
): { parameters?: Record<string, string> } {
  const { unless = [], requires } =
    SNAPSHOT_DRIVERS.find(it => it.name.test(driver)) ?? {};
  // One driver can serve several storage clusters, as Ceph's does.
  const keys = ['clusterid', requires?.key, ...unless.map(it => it.key)];
  const entries = Object.entries(
    asTextMap(raw, {
      entries: 4,
      valueLength: 256,
      accept: key => keys.includes(key.toLowerCase()),
    }),
  ).map(([key, value]) => [key.toLowerCase(), value]);
  return entries.length > 0 ? { parameters: Object.fromEntries(entries) } : {};
}
