/**
 * The kinds of the groups besides the core group. See `parseTypes` for the notation.
 */
export const GROUP_TYPES = `
AggregationRule
  clusterRoleSelectors [LabelSelector!]
Backup
  apiVersion string, kind string, metadata ObjectMeta~, spec any, status any
BackupStorageLocation
  apiVersion string, kind string, metadata ObjectMeta~, spec any, status any
PodVolumeBackup
  apiVersion string, kind string, metadata ObjectMeta~, spec any, status any
Schedule
  apiVersion string, kind string, metadata ObjectMeta~, spec any, status any
ClusterRole
  aggregationRule AggregationRule, apiVersion string, kind string,
  metadata ObjectMeta~, rules [PolicyRule]~
ClusterRoleBinding
  apiVersion string, kind string, metadata ObjectMeta~, roleRef RoleRef!~,
  subjects [Subject!]
ControllerRevision
  apiVersion string, data any, kind string, metadata ObjectMeta~,
  revision int64
DiscoveryEndpointPort
  appProtocol string, name string, port int32, protocol string
Endpoint
  addresses [string]@, conditions EndpointConditions~,
  deprecatedTopology {string}, hints EndpointHints, hostname string,
  nodeName string, targetRef ObjectReference!, zone string
EndpointConditions
  ready bool, serving bool, terminating bool
EndpointHints
  forNodes [ForNode], forZones [ForZone]
EndpointSlice
  addressType string, apiVersion string, endpoints [Endpoint], kind string,
  metadata ObjectMeta~, ports [DiscoveryEndpointPort!]
ForNode
  name string
ForZone
  name string
Lease
  apiVersion string, kind string, metadata ObjectMeta~, spec LeaseSpec~
LeaseSpec
  acquireTime microTime, holderIdentity string, leaseDurationSeconds int32,
  leaseTransitions int32, preferredHolder string, renewTime microTime,
  strategy string
PodDisruptionBudget
  apiVersion string, kind string, metadata ObjectMeta~,
  spec PodDisruptionBudgetSpec~, status PodDisruptionBudgetStatus~
PodDisruptionBudgetSpec
  maxUnavailable intOrString, minAvailable intOrString, selector LabelSelector!,
  unhealthyPodEvictionPolicy string
PodDisruptionBudgetStatus
  conditions [Condition]@type, currentHealthy int32, desiredHealthy int32,
  disruptedPods {time}, disruptionsAllowed int32, expectedPods int32,
  observedGeneration int64
PolicyRule
  apiGroups [string], nonResourceURLs [string], resourceNames [string],
  resources [string], verbs [string]
Role
  apiVersion string, kind string, metadata ObjectMeta~, rules [PolicyRule]~
RoleBinding
  apiVersion string, kind string, metadata ObjectMeta~, roleRef RoleRef!~,
  subjects [Subject!]
RoleRef
  apiGroup string, kind string, name string
RollingUpdateStatefulSetStrategy
  maxUnavailable intOrString, partition int32
Scale
  apiVersion string, kind string, metadata ObjectMeta~, spec ScaleSpec~,
  status ScaleStatus~
ScaleSpec
  replicas int32
ScaleStatus
  replicas int32, selector string
StatefulSet
  apiVersion string, kind string, metadata ObjectMeta~, spec StatefulSetSpec~,
  status StatefulSetStatus~
StatefulSetCondition
  lastTransitionTime time, message string, reason string, status string,
  type string
StatefulSetOrdinals
  start int32
StatefulSetPersistentVolumeClaimRetentionPolicy
  whenDeleted string, whenScaled string
StatefulSetSpec
  minReadySeconds int32, ordinals StatefulSetOrdinals,
  persistentVolumeClaimRetentionPolicy StatefulSetPersistentVolumeClaimRetentionPolicy,
  podManagementPolicy string, replicas int32, revisionHistoryLimit int32,
  selector LabelSelector!, serviceName string, template PodTemplateSpec~,
  updateStrategy StatefulSetUpdateStrategy~,
  volumeClaimTemplates [PersistentVolumeClaim]
StatefulSetStatus
  availableReplicas int32, collisionCount int32,
  conditions [StatefulSetCondition]@type, currentReplicas int32,
  currentRevision string, observedGeneration int64, readyReplicas int32,
  replicas int32, updateRevision string, updatedReplicas int32
StatefulSetUpdateStrategy
  rollingUpdate RollingUpdateStatefulSetStrategy, type string
StorageClass
  allowVolumeExpansion bool, allowedTopologies [TopologySelectorTerm!],
  apiVersion string, kind string, metadata ObjectMeta~, mountOptions [string],
  parameters {string}, provisioner string, reclaimPolicy string,
  volumeBindingMode string
Subject
  apiGroup string, kind string, name string, namespace string
VolumeAttachment
  apiVersion string, kind string, metadata ObjectMeta~,
  spec VolumeAttachmentSpec~, status VolumeAttachmentStatus~
VolumeAttachmentSource
  inlineVolumeSpec PersistentVolumeSpec, persistentVolumeName string
VolumeAttachmentSpec
  attacher string, nodeName string, source VolumeAttachmentSource~
VolumeAttachmentStatus
  attachError VolumeError, attached bool, attachmentMetadata {string},
  detachError VolumeError
VolumeError
  errorCode int32, message string, time time
VolumeSnapshot
  apiVersion string, kind string, metadata ObjectMeta~, spec VolumeSnapshotSpec~,
  status VolumeSnapshotStatus
VolumeSnapshotClass
  apiVersion string, deletionPolicy string, driver string, kind string,
  metadata ObjectMeta~, parameters {string}
VolumeSnapshotContent
  apiVersion string, kind string, metadata ObjectMeta~,
  spec VolumeSnapshotContentSpec~, status VolumeSnapshotContentStatus
VolumeSnapshotContentSource
  snapshotHandle string, volumeHandle string
VolumeSnapshotContentSpec
  deletionPolicy string, driver string, source VolumeSnapshotContentSource~,
  sourceVolumeMode string, volumeSnapshotClassName string,
  volumeSnapshotRef ObjectReference~
VolumeSnapshotContentStatus
  creationTime int64, error VolumeError, readyToUse bool, restoreSize int64,
  snapshotHandle string
VolumeSnapshotSource
  persistentVolumeClaimName string, volumeSnapshotContentName string
VolumeSnapshotSpec
  source VolumeSnapshotSource~, volumeSnapshotClassName string
VolumeSnapshotStatus
  boundVolumeSnapshotContentName string, creationTime time, error VolumeError,
  readyToUse bool, restoreSize string
`;
