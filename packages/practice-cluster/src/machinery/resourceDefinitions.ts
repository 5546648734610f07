import { ResourceDefinition } from './ResourceDefinition';

function core(
  name: string,
  kind: string,
  rest: Partial<ResourceDefinition> = {},
): ResourceDefinition {
  return inGroup('', name, kind, rest);
}

function inGroup(
  group: string,
  name: string,
  kind: string,
  rest: Partial<ResourceDefinition> = {},
): ResourceDefinition {
  return {
    name,
    kind,
    group,
    singular: kind.toLowerCase(),
    version: 'v1',
    namespaced: true,
    ...rest,
  };
}

const CLUSTER_SCOPED = { namespaced: false };
/** For resources whose controller is not simulated. */
const ALWAYS_EMPTY = { alwaysEmpty: true };
const WORKLOAD = { ...ALWAYS_EMPTY, categories: ['all'] };
const SNAPSHOT = 'snapshot.storage.k8s.io';
const VELERO = 'velero.io';
const RBAC = 'rbac.authorization.k8s.io';

/** Every resource that can be listed, in the order of discovery. */
export const RESOURCE_DEFINITIONS: readonly ResourceDefinition[] = [
  core('configmaps', 'ConfigMap', { shortNames: ['cm'] }),
  core('endpoints', 'Endpoints', { shortNames: ['ep'], singular: 'endpoints' }),
  core('events', 'Event', { shortNames: ['ev'] }),
  core('limitranges', 'LimitRange', {
    ...ALWAYS_EMPTY,
    shortNames: ['limits'],
  }),
  core('namespaces', 'Namespace', {
    ...CLUSTER_SCOPED,
    shortNames: ['ns'],
    subresources: ['finalize', 'status'],
  }),
  core('nodes', 'Node', {
    ...CLUSTER_SCOPED,
    shortNames: ['no'],
    subresources: ['proxy', 'status'],
  }),
  core('persistentvolumeclaims', 'PersistentVolumeClaim', {
    shortNames: ['pvc'],
    subresources: ['status'],
  }),
  core('persistentvolumes', 'PersistentVolume', {
    ...CLUSTER_SCOPED,
    shortNames: ['pv'],
    subresources: ['status'],
  }),
  core('pods', 'Pod', {
    shortNames: ['po'],
    categories: ['all'],
    subresources: ['eviction', 'exec', 'log', 'portforward', 'proxy', 'status'],
    hasGeneration: true,
  }),
  core('resourcequotas', 'ResourceQuota', {
    ...ALWAYS_EMPTY,
    shortNames: ['quota'],
  }),
  core('secrets', 'Secret'),
  core('serviceaccounts', 'ServiceAccount', { shortNames: ['sa'] }),
  core('services', 'Service', {
    shortNames: ['svc'],
    categories: ['all'],
    subresources: ['status'],
  }),
  inGroup('apps', 'controllerrevisions', 'ControllerRevision'),
  inGroup('apps', 'daemonsets', 'DaemonSet', {
    ...WORKLOAD,
    shortNames: ['ds'],
  }),
  inGroup('apps', 'deployments', 'Deployment', {
    ...WORKLOAD,
    shortNames: ['deploy'],
  }),
  inGroup('apps', 'replicasets', 'ReplicaSet', {
    ...WORKLOAD,
    shortNames: ['rs'],
  }),
  inGroup('apps', 'statefulsets', 'StatefulSet', {
    shortNames: ['sts'],
    categories: ['all'],
    subresources: ['scale', 'status'],
    hasGeneration: true,
  }),
  inGroup(
    'autoscaling',
    'horizontalpodautoscalers',
    'HorizontalPodAutoscaler',
    { ...WORKLOAD, version: 'v2', shortNames: ['hpa'] },
  ),
  inGroup('batch', 'cronjobs', 'CronJob', { ...WORKLOAD, shortNames: ['cj'] }),
  inGroup('batch', 'jobs', 'Job', WORKLOAD),
  inGroup('coordination.k8s.io', 'leases', 'Lease'),
  inGroup('discovery.k8s.io', 'endpointslices', 'EndpointSlice', {
    hasGeneration: true,
  }),
  inGroup('networking.k8s.io', 'ingresses', 'Ingress', {
    ...ALWAYS_EMPTY,
    shortNames: ['ing'],
  }),
  inGroup('policy', 'poddisruptionbudgets', 'PodDisruptionBudget', {
    shortNames: ['pdb'],
    subresources: ['status'],
    hasGeneration: true,
  }),
  inGroup(RBAC, 'clusterrolebindings', 'ClusterRoleBinding', CLUSTER_SCOPED),
  inGroup(RBAC, 'clusterroles', 'ClusterRole', CLUSTER_SCOPED),
  inGroup(RBAC, 'rolebindings', 'RoleBinding'),
  inGroup(RBAC, 'roles', 'Role'),
  inGroup(SNAPSHOT, 'volumesnapshotclasses', 'VolumeSnapshotClass', {
    ...CLUSTER_SCOPED,
    shortNames: ['vsclass'],
  }),
  inGroup(SNAPSHOT, 'volumesnapshotcontents', 'VolumeSnapshotContent', {
    ...CLUSTER_SCOPED,
    shortNames: ['vsc'],
    subresources: ['status'],
  }),
  inGroup(SNAPSHOT, 'volumesnapshots', 'VolumeSnapshot', {
    shortNames: ['vs'],
    subresources: ['status'],
  }),
  inGroup('storage.k8s.io', 'storageclasses', 'StorageClass', {
    ...CLUSTER_SCOPED,
    shortNames: ['sc'],
  }),
  inGroup('storage.k8s.io', 'volumeattachments', 'VolumeAttachment', {
    ...CLUSTER_SCOPED,
    subresources: ['status'],
  }),
  inGroup(VELERO, 'backups', 'Backup'),
  inGroup(VELERO, 'backupstoragelocations', 'BackupStorageLocation'),
  inGroup(VELERO, 'podvolumebackups', 'PodVolumeBackup'),
  inGroup(VELERO, 'schedules', 'Schedule'),
];
