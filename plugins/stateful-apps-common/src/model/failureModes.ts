/**
 * Every reason code of an app's status, with a description of when it applies.
 * They are listed in the order in which they are checked: conditions that make
 * everything else unknown, then action required, unknown and healing. See
 * `docs/failure-modes.md` for details.
 *
 * @public
 */
export const FAILURE_MODES = {
  AssessmentFailed:
    'An internal error prevented the assessment. See the backend log.',
  ApiServerSlow: 'The API server responds too slowly to determine the status.',
  Unreadable: 'The StatefulSet or its pods cannot be read.',
  Deleting: 'The StatefulSet is being deleted.',
  ScaledToZero: '`spec.replicas` is 0 and no pods remain.',

  ClustersMerged:
    'Two separate Consul clusters have joined into one, whose servers can hold different data.',
  TwoLeaders:
    'Two servers claim to be the leader, so their Raft logs may be diverging.',
  AllLost: 'No server with data remains, and none can return.',
  QuorumLost:
    'Too few servers remain for writes. The surviving servers have the data; the others cannot return with theirs.',
  QuorumAway:
    'Too few servers are available for writes. The missing servers still have their data, so writes resume when enough of them return.',
  RecreatedEmpty:
    'All servers with data were lost, and new servers formed an empty cluster that looks healthy.',
  OutdatedDataLead:
    'A server that had left Raft is the leader with its old data. Later writes are missing.',
  MajorityEmptied:
    'So many members lost their data that no majority kept it, so the members may differ.',
  VolumeLost:
    'A PVC is gone or was replaced by an empty one, and no other replica can have its data.',
  ExcludedReturned:
    'A server that a repair excluded has returned, so Raft logs may be diverging.',
  WritesFailing:
    'Enough servers are running, but no leader lasts or commits writes.',
  NoLeader: 'Enough servers are running, but they do not elect a leader.',
  NoPrimary: 'Patroni has had no running primary for a minute.',
  BootstrapExpectUnmet:
    'Empty servers are waiting for more servers than the StatefulSet has.',
  CertificateExpired: "A server's TLS certificate has expired.",

  VolumeTerminating:
    'A PVC or its PersistentVolume was deleted, and is removed as soon as it is no longer in use.',
  RolloutStuck:
    'A rollout is stuck: a pod does not become ready, or the controller does not process the change.',
  PendingByAntiAffinity:
    'A pod cannot be scheduled because of pod anti-affinity.',
  Unschedulable: 'A pod cannot be scheduled for another reason.',
  VolumeUnavailable:
    'A pod is waiting for a volume that will not become available automatically.',
  ImagePullBackOff: 'An image cannot be pulled.',
  CrashLoopBackOff: 'A container crashes repeatedly.',
  ContainerFails: 'A container cannot be created or started.',
  PodNotCreated: 'The StatefulSet cannot create a pod.',
  TerminatingStuck:
    'A pod is stuck in Terminating and blocks its replacement, usually on an unreachable node.',
  NotReady: 'A pod does not start, or does not become ready.',
  MemberFailed:
    'A server is running, but the others cannot reach it or do not admit it, or it reports a critical problem.',
  ReplicaNotFollowing:
    "A Patroni replica does not receive the primary's writes.",
  GhostPeer:
    'A server that no longer exists is still a Raft voter, and is not removed automatically.',
  EmptyVolume: 'A web server has an empty volume and nothing to serve.',
  MissingIndex: 'A web server has no index page.',
  PageFails: 'A web server responds with an error.',
  SamePage:
    'Replicas with separate volumes serve the same page, which is probably a mistake.',
  VolumeFull: 'A volume has run out of space or inodes.',
  VolumeResizeFailed: 'A PVC requests more space, and the resize fails.',
  VolumeResizePending:
    'The resize of a PVC finishes only when its pod is replaced.',

  VolumeUnconfirmed:
    'A replica runs on another volume, path or host, and nobody has confirmed its data.',
  NodeLost: 'A node is unreachable, and its pod may still be running.',
  Changing:
    'A change is in progress and its result is unknown: the leader is gone, or a server has not been queried since.',
  ViewsDisagree:
    'The servers report different leaders or peers, and it is unknown which is correct.',
  AccessPrevented:
    'ACLs, TLS, a token or a missing RBAC permission prevents querying the members.',
  QuorumUnknown: 'Too few servers respond to determine how many are alive.',
  MemberUnknown:
    'A member does not respond, and no other member reports it as alive.',
  StillLoading: 'The data for the status is still loading.',

  Forming: 'The app is being created and has not been healthy yet.',
  Electing: 'Enough servers are running, and they are electing a leader.',
  LeaveCutShort:
    'A server was killed before it left the cluster. Its replacement waits until the others release its place.',
  Healing: 'A replica failed, and recovers automatically.',
  Scaling: 'Replicas are being removed by a scale-down.',
  RollingUpdate: 'Pods are being updated to a new revision.',
  VolumeResizing: 'A PVC is being expanded.',

  VolumeFilling: 'The app is healthy, but a PVC will be full within four days.',
  OperationStalled:
    'A step of an operation is blocked or overdue, or no backend is working on it.',
  OperationUnfinished:
    'An operation ended early and left a change behind, such as a paused rollout or blocked clients.',
  OperationRunning:
    'An operation is changing the app, and has only the effects that its plan declares.',
  Healthy: 'All desired replicas are healthy.',
} as const;

/** The reason code of an app's status, stable across versions. @public */
export type FailureMode = keyof typeof FAILURE_MODES;
