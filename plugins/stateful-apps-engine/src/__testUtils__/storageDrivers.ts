type Labels = Record<string, string>;

const NODES = ['node-1', 'node-2', 'node-3'];
const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const GKE = 'topology.gke.io/zone';
const AZURE = 'topology.disk.csi.azure.com/zone';
const CINDER = 'topology.cinder.csi.openstack.org/zone';
const VSPHERE = 'topology.csi.vmware.com/k8s-zone';
const HETZNER = 'csi.hetzner.cloud/location';
const LINSTOR = 'linbit.com/hostname';
const AWS_ZONES = ['eu-west-1a', 'eu-west-1b', 'eu-west-1c'];
const GCE_ZONES = ['us-east1-b', 'us-east1-c', 'us-east1-d'];
const AZURE_ZONES = ['eastus-1', 'eastus-2', 'eastus-3'];
const DISK_TYPE = { 'disk-type.gke.io/pd-balanced': 'true' };
const AUTO = { 'eks.amazonaws.com/compute-type': 'auto' };
const DIRECTPV = {
  'directpv.min.io/identity': 'directpv-min-io',
  'directpv.min.io/rack': 'default',
  'directpv.min.io/region': 'default',
  'directpv.min.io/zone': 'default',
};

/** One term per topology and one value per key, as external-provisioner writes. */
function affinity(...topologies: Labels[]) {
  const nodeSelectorTerms = topologies.map(labels => ({
    matchExpressions: Object.keys(labels).map(key => ({
      key,
      operator: 'In',
      values: [labels[key]],
    })),
  }));
  return { required: { nodeSelectorTerms } };
}

const csi = (driver: string, ...topologies: Labels[]) => ({
  csi: { driver },
  ...(topologies.length > 0 && { nodeAffinity: affinity(...topologies) }),
});

/** Labels of the three nodes: every key has `values[i]` on node `i`. */
const nodes = (keys: string[] = [], values = NODES, shared: Labels = {}) =>
  NODES.map<Labels>((name, i) => ({
    [HOST]: name,
    ...shared,
    ...Object.fromEntries(keys.map(key => [key, values[i]])),
  }));

const GCE_SOURCE =
  'kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/controller.go';
const AZURE_SOURCE =
  'kubernetes-sigs/azuredisk-csi-driver pkg/azuredisk/controllerserver.go';

const SURVIVES_NODE = [
  {
    name: 'AWS EBS',
    source: 'kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go',
    spec: csi('ebs.csi.aws.com', { [ZONE]: AWS_ZONES[0] }),
    nodes: nodes([ZONE, 'topology.ebs.csi.aws.com/zone'], AWS_ZONES),
    allowed: ['node-1'],
  },
  {
    name: 'AWS EBS, moved to Auto Mode',
    source: 'awslabs/eks-auto-mode-ebs-migration-tool',
    spec: csi('ebs.csi.eks.amazonaws.com', { [ZONE]: AWS_ZONES[0], ...AUTO }),
    nodes: nodes([ZONE], AWS_ZONES, AUTO),
    allowed: ['node-1'],
  },
  {
    name: 'AWS EFS',
    source: 'kubernetes-sigs/aws-efs-csi-driver pkg/driver/controller.go',
    spec: csi('efs.csi.aws.com'),
    nodes: nodes([ZONE], AWS_ZONES),
    allowed: NODES,
  },
  {
    name: 'GCE PD, zonal with disk type',
    source: GCE_SOURCE,
    spec: csi('pd.csi.storage.gke.io', { [GKE]: GCE_ZONES[0], ...DISK_TYPE }),
    nodes: nodes([ZONE, GKE], GCE_ZONES, DISK_TYPE),
    allowed: ['node-1'],
  },
  {
    name: 'GCE PD, regional',
    source: GCE_SOURCE,
    spec: csi(
      'pd.csi.storage.gke.io',
      { [GKE]: GCE_ZONES[0] },
      { [GKE]: GCE_ZONES[1] },
    ),
    nodes: nodes([ZONE, GKE], GCE_ZONES),
    allowed: ['node-1', 'node-2'],
  },
  {
    name: 'Azure Disk, zonal',
    source: AZURE_SOURCE,
    spec: csi('disk.csi.azure.com', { [AZURE]: AZURE_ZONES[0] }),
    nodes: nodes([ZONE, AZURE], AZURE_ZONES),
    allowed: ['node-1'],
  },
  {
    name: 'Azure Disk, without zones',
    source: AZURE_SOURCE,
    spec: csi('disk.csi.azure.com', { [AZURE]: '' }),
    // Without zones, the standard zone label holds the fault domain.
    nodes: nodes([ZONE], ['0', '1', '0'], { [AZURE]: '' }),
    allowed: NODES,
  },
  {
    name: 'Azure Disk, ZRS',
    source: AZURE_SOURCE,
    spec: csi(
      'disk.csi.azure.com',
      ...[...AZURE_ZONES, 'eastus-4', ''].map(zone => ({ [AZURE]: zone })),
    ),
    nodes: nodes([ZONE, AZURE], AZURE_ZONES),
    allowed: NODES,
  },
  {
    name: 'Hetzner',
    source: 'hetznercloud/csi-driver internal/driver/controller.go',
    spec: csi('csi.hetzner.cloud', { [HETZNER]: 'fsn1' }),
    nodes: nodes(
      [HETZNER, 'topology.kubernetes.io/region'],
      ['fsn1', 'nbg1', 'hel1'],
    ),
    allowed: ['node-1'],
  },
  {
    name: 'DigitalOcean, with topology',
    source: 'digitalocean/csi-digitalocean driver/controller.go',
    spec: csi('dobs.csi.digitalocean.com', { region: 'fra1' }),
    nodes: nodes([], [], { region: 'fra1' }),
    allowed: NODES,
  },
  {
    name: 'OpenStack Cinder',
    source:
      'kubernetes/cloud-provider-openstack pkg/csi/cinder/controllerserver.go',
    spec: csi('cinder.csi.openstack.org', { [CINDER]: 'az1' }),
    nodes: nodes([ZONE, CINDER], ['az1', 'az1', 'az2']),
    allowed: ['node-1', 'node-2'],
  },
  {
    name: 'vSphere, with the tag category k8s-zone',
    source:
      'kubernetes-sigs/vsphere-csi-driver pkg/csi/service/vanilla/controller.go',
    spec: csi('csi.vsphere.vmware.com', { [VSPHERE]: 'zone-a' }),
    nodes: nodes([VSPHERE], ['zone-a', 'zone-b', 'zone-c']),
    allowed: ['node-1'],
  },
  {
    name: 'Ceph RBD',
    source: 'ceph/ceph-csi internal/rbd/controllerserver.go',
    spec: csi('rbd.csi.ceph.com'),
    nodes: nodes(),
    allowed: NODES,
  },
  {
    name: 'Longhorn',
    source: 'longhorn/longhorn-manager csi/controller_server.go',
    spec: csi('driver.longhorn.io'),
    nodes: nodes(),
    allowed: NODES,
  },
  {
    name: 'LINSTOR, two replicas without remote access',
    source:
      'piraeusdatastore/linstor-csi pkg/linstor/highlevelclient/high_level_client.go',
    spec: csi(
      'linstor.csi.linbit.com',
      { [LINSTOR]: 'node-1' },
      { [LINSTOR]: 'node-2' },
    ),
    nodes: nodes([LINSTOR]),
    allowed: ['node-1', 'node-2'],
  },
];

const withAttributes = (driver: string, volumeAttributes: Labels) => ({
  csi: { driver, volumeAttributes },
});

const AZURE_LOCAL_SOURCE = 'Azure/local-csi-driver/docs/design/pv-recovery.md';
const azureLocal = (attributes: Labels = {}) =>
  withAttributes('localdisk.csi.acstor.io', {
    'localdisk.csi.acstor.io/selected-initial-node': 'node-1',
    ...attributes,
  });

/** Its pod can move, and then gets an empty volume. */
export const AZURE_LOCAL = {
  name: 'Azure local NVMe',
  source: AZURE_LOCAL_SOURCE,
  spec: azureLocal(),
  nodes: nodes(),
  allowed: NODES,
};

/** Its pod can move, and the replica may be on any node. */
export const LONGHORN_SINGLE = {
  name: 'Longhorn, one replica',
  source: 'longhorn/longhorn-manager csi/controller_server.go',
  spec: withAttributes('driver.longhorn.io', { numberOfReplicas: '1' }),
  nodes: nodes(),
  allowed: NODES,
};

const ON_NODE_1 = [
  {
    name: 'Azure local NVMe, durability',
    source: AZURE_LOCAL_SOURCE,
    spec: azureLocal({ 'localdisk.csi.acstor.io/failover-mode': 'durability' }),
    nodes: nodes(),
  },
  {
    name: 'Longhorn, strict-local',
    source: LONGHORN_SINGLE.source,
    spec: withAttributes('driver.longhorn.io', {
      dataLocality: 'strict-local',
      numberOfReplicas: '1',
    }),
    nodes: nodes(),
  },
  {
    name: 'local-path-provisioner',
    source: 'rancher/local-path-provisioner provisioner.go',
    spec: {
      hostPath: { path: '/volumes/pvc-1', type: 'DirectoryOrCreate' },
      nodeAffinity: affinity({ [HOST]: 'node-1' }),
    },
    nodes: nodes(),
  },
  {
    name: 'Static local provisioner',
    source:
      'kubernetes-sigs/sig-storage-local-static-provisioner pkg/discovery/discovery.go',
    spec: {
      local: { path: '/volumes/disk-1' },
      nodeAffinity: affinity({ [HOST]: 'node-1' }),
    },
    nodes: nodes(),
  },
  {
    name: 'TopoLVM',
    source: 'topolvm/topolvm internal/driver/controller.go',
    spec: csi('topolvm.io', { 'topology.topolvm.io/node': 'node-1' }),
    nodes: nodes(['topology.topolvm.io/node']),
  },
  {
    name: 'OpenEBS LVM',
    source: 'openebs/lvm-localpv pkg/driver/controller.go',
    spec: csi('local.csi.openebs.io', { 'openebs.io/nodename': 'node-1' }),
    nodes: nodes(['openebs.io/nodename']),
  },
  {
    name: 'OpenEBS ZFS',
    source: 'openebs/zfs-localpv pkg/driver/controller.go',
    spec: csi('zfs.csi.openebs.io', { 'openebs.io/nodeid': 'node-1' }),
    nodes: nodes(['openebs.io/nodeid', 'openebs.io/nodename']),
  },
  {
    name: 'MinIO DirectPV',
    source: 'minio/directpv pkg/csi/controller/server.go',
    spec: csi('directpv-min-io', {
      ...DIRECTPV,
      'directpv.min.io/node': 'node-1',
    }),
    nodes: nodes(['directpv.min.io/node'], NODES, DIRECTPV),
  },
  {
    name: 'csi-driver-host-path',
    source:
      'kubernetes-csi/csi-driver-host-path pkg/hostpath/controllerserver.go',
    spec: csi('hostpath.csi.k8s.io', {
      'topology.hostpath.csi/node': 'node-1',
    }),
    nodes: nodes(['topology.hostpath.csi/node']),
  },
];

/**
 * PersistentVolume specs derived from driver source code, not recorded.
 * `allowed` nodes can mount the volume; `isLocal` data is lost with its node.
 */
export const STORAGE_DRIVERS = [
  ...SURVIVES_NODE.map(it => ({ ...it, isLocal: false })),
  ...ON_NODE_1.map(it => ({ ...it, isLocal: true, allowed: ['node-1'] })),
];
