import { ClaimOrigin } from './claimRecord';
import { DetectedApp } from './detected';
import { LabelRequirement } from './labels';
import { PatroniFacts } from './replication';
import {
  NodeRequirement,
  PlacementFacts,
  PodSettings,
  SchedulingFacts,
  SeparationFacts,
} from './scheduling';
import { SingleCopy } from './volumeView';
import { FieldManagers, WorkloadTraits } from './workload';

/**
 * The fields of Kubernetes objects that the plugin uses, under their Kubernetes
 * names if they have one. Timestamps are ISO 8601 strings, and sizes are bytes.
 *
 * Secret data, `managedFields` and `last-applied-configuration` are never kept.
 * Environment values and arguments are kept only as part of `DetectedApp`.
 */

/** Fields that every object has. */
export interface ObjectFacts {
  uid: string;
  name: string;
  /** Absent for cluster-scoped objects. */
  namespace?: string;
  resourceVersion: string;
  creationTimestamp?: string;
  deletionTimestamp?: string;
}

/** The controller (`ownerReferences[controller=true]`) of an object. */
export interface OwnerFacts {
  kind: string;
  name: string;
  uid: string;
}

export interface VolumeMountFacts {
  container: string;
  /** Name of the pod's volume. */
  volume: string;
  mountPath: string;
  /** `subPath`, or `subPathExpr` with its variables unexpanded. */
  subPath?: string;
  /** Set if `subPathExpr` yields another directory in each pod, or on each node. */
  subPathPer?: 'pod' | 'node';
  readOnly?: true;
}

/** One entry of `.spec.volumes` of a pod or a pod template. */
export interface PodVolumeFacts {
  name: string;
  /** The key of the volume source as in the API: `persistentVolumeClaim`, `emptyDir`, `hostPath`, `configMap`, `ephemeral`, … */
  source: string;
  /** For `persistentVolumeClaim` and `ephemeral`: the name of the PVC. */
  claimName?: string;
  /** For `emptyDir`: `Memory`, or absent. */
  medium?: string;
  /** For `hostPath`. */
  path?: string;
}

/** The volumes that a pod's annotations opt in to Velero's file-system backup, and out of it. */
export interface VeleroOptIn {
  included: string[];
  excluded: string[];
}

export interface ClaimTemplateFacts {
  name: string;
  labels?: Readonly<Record<string, string>>;
  /** Those that a copy of the PVC gets too. */
  annotations?: Readonly<Record<string, string>>;
  storageClassName?: string;
  volumeAttributesClassName?: string;
  accessModes: string[];
  requestedBytes?: number;
  /** Absent for a file system. */
  volumeMode?: 'Block';
  volumeName?: string;
  /** The VolumeSnapshot that fills each new PVC. */
  sourceSnapshot?: string;
}

export interface StatefulSetFacts extends ObjectFacts {
  /**
   * Set if `add-storage` recreated the StatefulSet: the UID under which the app's
   * records are stored. `creationTimestamp` is then that of the first StatefulSet.
   * It comes from the backend's database, so that no manifest can claim it.
   */
  firstUid?: string;
  /** With `firstUid`: when the present StatefulSet was created. */
  recreatedAt?: string;
  generation: number;
  labels: Readonly<Record<string, string>>;
  /**
   * Only this plugin's annotations and the markers of Argo CD, Flux and Helm.
   */
  annotations: Readonly<Record<string, string>>;
  /** `.spec.replicas`. Default: 1. */
  replicas: number;
  /** `.spec.ordinals.start`. Default: 0. */
  startOrdinal: number;
  serviceName: string;
  podManagementPolicy: 'OrderedReady' | 'Parallel';
  updateStrategy: 'RollingUpdate' | 'OnDelete';
  /** Any other `.spec.updateStrategy.type`, such as `Recreate`. `updateStrategy` does not apply then. */
  unknownStrategy?: string;
  partition: number;
  /** `.spec.updateStrategy.rollingUpdate.maxUnavailable`: a number or a percentage. */
  maxUnavailable?: string;
  /** The resource that controls it, usually an operator's custom resource. */
  owner?: OwnerFacts;
  minReadySeconds: number;
  /** `.spec.selector.matchLabels`. */
  matchLabels: Readonly<Record<string, string>>;
  /** `.spec.selector.matchExpressions`. Absent if there are none. */
  matchExpressions?: LabelRequirement[];
  templateLabels: Readonly<Record<string, string>>;
  claimTemplates: ClaimTemplateFacts[];
  claimRetention: {
    whenDeleted: 'Retain' | 'Delete';
    whenScaled: 'Retain' | 'Delete';
  };
  templateVolumes: PodVolumeFacts[];
  templateMounts: VolumeMountFacts[];
  /** From the pod template. Absent without Velero's annotations. */
  veleroOptIn?: VeleroOptIn;
  terminationGracePeriodSeconds: number;
  /**
   * The rules that spread its pods across nodes. Absent if they were not
   * checked.
   */
  separation?: SeparationFacts;
  placement?: PlacementFacts;
  /** Absent if the pod template sets none of it. */
  scheduling?: SchedulingFacts;
  podSettings?: PodSettings;
  /** The selectors by which a replica avoids or finds other pods. */
  peerSelectors?: LabelRequirement[][];
  /** Names of the volumes that init containers mount. Absent if there are none. */
  initVolumes?: string[];
  /**
   * The kind and settings of the app, detected from the full pod template
   * before the arguments are dropped.
   */
  app: DetectedApp;
  /** Absent if the pod template was not examined. */
  workload?: WorkloadTraits;
  /** Absent if there are none. */
  fieldManagers?: FieldManagers;
  status: {
    observedGeneration?: number;
    replicas: number;
    readyReplicas: number;
    currentReplicas: number;
    updatedReplicas: number;
    currentRevision?: string;
    updateRevision?: string;
  };
}

export interface ContainerFacts {
  name: string;
  image: string;
  init: boolean;
  /** Set for an init container with `restartPolicy: Always`. */
  sidecar?: true;
  /** Set if it has a preStop hook, of any type. */
  hasPreStop?: true;
  memoryLimitBytes?: number;
  /** `containerStatuses[].containerID`. Absent before the container exists. */
  containerId?: string;
  ready: boolean;
  restartCount: number;
  state: 'waiting' | 'running' | 'terminated' | 'unknown';
  /** Reason of `waiting` or `terminated`, for example `CrashLoopBackOff`. */
  reason?: string;
  message?: string;
  exitCode?: number;
  startedAt?: string;
  /** When it terminated. */
  finishedAt?: string;
  /** Its own `restartPolicy`, unless that is `Always`. Absent for an init container. */
  restartPolicy?: 'Never' | 'OnFailure';
  /** The `restartPolicyRules` that restart it despite `restartPolicy`. */
  restartRules?: Array<{ operator: 'In' | 'NotIn'; exitCodes: number[] }>;
  /** The container's last termination. */
  lastTermination?: { reason?: string; exitCode?: number; finishedAt?: string };
}

/** A toleration of a pod. */
export interface TolerationFacts {
  /** Absent: matches every key. */
  key?: string;
  /**
   * `Equal` matches only `value`, or a taint without a value if `value` is
   * absent.
   */
  operator: 'Equal' | 'Exists';
  value?: string;
  /** Absent: matches every effect. */
  effect?: string;
}

export interface PodFacts extends ObjectFacts {
  owner?: OwnerFacts;
  labels: Readonly<Record<string, string>>;
  /** `controller-revision-hash`. */
  revision?: string;
  /** From the label `apps.kubernetes.io/pod-index`, else from the name. */
  ordinal?: number;
  nodeName?: string;
  hostname?: string;
  subdomain?: string;
  phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Unknown';
  /** `.status.reason`, for example `Evicted`. */
  reason?: string;
  message?: string;
  podIP?: string;
  startTime?: string;
  /** From the pod's own spec, which can differ from the current template. */
  terminationGracePeriodSeconds?: number;
  deletionGracePeriodSeconds?: number;
  /**
   * Seconds until the pod is evicted from an unreachable node. Absent if it is
   * never evicted.
   */
  toleratesUnreachableSeconds?: number;
  /** The limit in the pod's own `resources`, which its containers share. */
  memoryLimitBytes?: number;
  /** `.spec.securityContext.fsGroup`. */
  fsGroup?: number;
  /** Set if a security context keeps the pod, or a container, from starting as root. */
  isNonRoot?: true;
  patroni?: PatroniFacts;
  /** Absent without Velero's annotations. */
  veleroOptIn?: VeleroOptIn;
  /** Set if it has the annotation `karpenter.sh/do-not-disrupt`. */
  isDoNotDisrupt?: true;
  /** Set instead if that annotation is a duration: when it ends. */
  doNotDisruptUntil?: string;
  /** Tolerations without a time limit. Absent if there are none. */
  tolerations?: TolerationFacts[];
  conditions: Array<{
    type: string;
    status: string;
    reason?: string;
    message?: string;
    lastTransitionTime?: string;
  }>;
  containers: ContainerFacts[];
  volumes: PodVolumeFacts[];
  mounts: VolumeMountFacts[];
  /** Absent if there are none. */
  finalizers?: string[];
}

export interface ClaimFacts extends ObjectFacts, ClaimOrigin {
  labels: Readonly<Record<string, string>>;
  /** Only this plugin's annotations. Absent if there are none. */
  annotations?: Readonly<Record<string, string>>;
  /** The annotations of Helm, Argo CD, Flux, kapp and kpt. Absent if there are none. */
  ownerAnnotations?: Readonly<Record<string, string>>;
  /** The annotations that a copy of the PVC gets too. Absent if there are none. */
  copiedAnnotations?: Readonly<Record<string, string>>;
  /** Until it is bound: the VolumeSnapshot in its namespace that fills it. */
  sourceSnapshot?: string;
  /** Absent for a file system. */
  volumeMode?: 'Block';
  owner?: OwnerFacts;
  phase: 'Pending' | 'Bound' | 'Lost' | 'Unknown';
  /**
   * Absent: the default StorageClass applies. Empty: the PVC requests a volume
   * without a StorageClass.
   */
  storageClassName?: string;
  volumeName?: string;
  accessModes: string[];
  requestedBytes?: number;
  actualBytes?: number;
  /** Absent unless the PVC's status reports a resize. */
  resize?: ClaimResizeFacts;
  /** Without the finalizer that every PVC has. Absent if none is left. */
  finalizers?: string[];
}

/** What the status of a PVC reports about a resize. */
export interface ClaimResizeFacts {
  /** `allocatedResourceStatuses.storage`, such as `NodeResizePending`. */
  status?: string;
  /** `allocatedResources.storage`: the request that `status` refers to. */
  allocatedBytes?: number;
  /**
   * Those of `Resizing`, `FileSystemResizePending`, `ControllerResizeError` and
   * `NodeResizeError` that are true.
   */
  conditions: Array<{ type: string; message?: string; since?: string }>;
}

export interface PersistentVolumeFacts extends ObjectFacts {
  phase?: string;
  capacityBytes?: number;
  storageClassName?: string;
  volumeAttributesClassName?: string;
  reclaimPolicy?: string;
  claim?: { namespace: string; name: string; uid?: string };
  /** Source key as in the API: `local`, `hostPath`, `csi`, `nfs`, … */
  source: string;
  /** Names or host names of the nodes that the node affinity allows. Absent if it does not restrict by node. */
  pinnedToNodes?: string[];
  /** Zones (`topology.kubernetes.io/zone`) that the node affinity allows. */
  pinnedToZones?: string[];
  /**
   * The terms of a node affinity that only the nodes' labels can resolve.
   * `resolveNodeAffinity` turns them into `pinnedToNodes`. If they remain
   * without it, the volume's location is unknown.
   */
  nodeSelectorTerms?: LabelRequirement[][];
  /** The required node affinity, of which a node must match one term. Absent if it only lists host names. */
  nodeAffinity?: NodeRequirement[][];
  /** Set if Kubernetes chose its PVC, so that nobody reserved it. */
  wasUnreserved?: true;
  /** The CSI driver. */
  driver?: string;
  /** Set if the driver keeps one copy on a node that no node affinity names. */
  singleCopy?: SingleCopy;
}

export interface EventFacts extends ObjectFacts {
  involved: { kind: string; name: string; uid?: string };
  type: string;
  reason: string;
  /** Cut to 1 kB, control characters stripped. */
  message: string;
  count: number;
  firstTimestamp?: string;
  lastTimestamp?: string;
}

export interface ControllerRevisionFacts extends ObjectFacts {
  /** The containers of its pod template. Absent if unknown. */
  containers?: Array<{ name: string; image: string }>;
  owner?: OwnerFacts;
  revision: number;
  /** For a created nginx: `git:` or `configMap:`, and the checksum of its repository or inline pages. */
  pageSource?: string;
  /** Equal for revisions that differ only by a restart. */
  templateHash?: number;
  /** For a template with `bootstrap-expect`: the same hash, but without the number of servers. */
  hashWithoutCount?: number;
  /** The rules that spread the pods of this revision. Absent if they were not checked. */
  separation?: SeparationFacts;
  placement?: PlacementFacts;
  /** As in {@link WorkloadTraits}. */
  hasReadinessCheck?: boolean;
}

export interface StorageClassFacts extends ObjectFacts {
  provisioner: string;
  isDefault: boolean;
  bindingMode: string;
  reclaimPolicy: string;
  allowVolumeExpansion: boolean;
  /** Set if its parameter `type` is a Hyperdisk of Google Cloud. */
  isHyperdisk?: true;
  /** The parameters that `SNAPSHOT_DRIVERS` reads, with their keys in lower case. */
  parameters?: Record<string, string>;
  /** The Secrets that depend on the PVC, as templates of `namespace/name`. */
  claimSecrets?: string[];
}

export interface VolumeAttachmentFacts extends ObjectFacts {
  nodeName: string;
  persistentVolumeName?: string;
  attached: boolean;
  error?: string;
}

export interface DisruptionBudgetFacts extends ObjectFacts {
  matchLabels: Readonly<Record<string, string>>;
  /** Absent if there are none. */
  matchExpressions?: LabelRequirement[];
  minAvailable?: string;
  maxUnavailable?: string;
  disruptionsAllowed: number;
  /** The pods of all workloads that it covers. Absent if unknown. */
  expectedPods?: number;
  /** Set if a running pod that is not ready cannot be evicted at the moment. */
  holdsUnreadyPods?: true;
  /** Set if it allows no disruption on purpose: during an eviction, or after a failed count. */
  isHeld?: true;
  /** Why Kubernetes cannot count its pods: the message of the condition `SyncFailed`. */
  syncError?: string;
  /** Set while `status.disruptedPods` lists a pod. */
  countsEviction?: true;
}
