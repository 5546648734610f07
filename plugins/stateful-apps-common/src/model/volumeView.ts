/** Which failures the data on a volume survives. @public */
export type Survival =
  | 'survives-pod'
  | 'dies-with-node'
  | 'dies-with-pod'
  | 'dies-with-container'
  | 'not-data'
  | 'unknown';

/**
 * How the only copy of a volume without node affinity relates to its pod.
 *
 * - `lost-on-move`: a pod on another node gets an empty volume.
 * - `holds-pod`: the copy is on the pod's node, and the pod runs nowhere else.
 * - `unknown-node`: the pod can move, and the copy may be on any node.
 *
 * @public
 */
export type SingleCopy = 'lost-on-move' | 'holds-pod' | 'unknown-node';

/** An unfinished resize of a PVC. @public */
export interface ClaimResizeView {
  /** `needs-restart`: the file system grows when the pod is replaced. */
  state: 'in-progress' | 'needs-restart' | 'failed';
  /** Set if it fails only until the provider allows another change. */
  isDeferred?: true;
  sentence: string;
}

/** @public */
export interface ClaimView {
  /** @remarks `omitted: "if it is the volume's name, a dash and the pod's name"` */
  name: string;
  /** The backend does not send it, because UIDs do not compress. */
  uid?: string;
  phase: 'Pending' | 'Bound' | 'Lost' | 'Unknown' | 'Missing';
  /** Why it is not bound. */
  why?: string;
  /**
   * The PVC is missing, which is expected, because Kubernetes creates it with the
   * next pod.
   */
  comesWithPod?: boolean;
  /** Omitted if it equals actualBytes. */
  requestedBytes?: number;
  actualBytes?: number;
  /** Omitted unless requestedBytes exceeds actualBytes. @remarks `additionalProperties: true` */
  resize?: ClaimResizeView;
  /** The size in volumeClaimTemplates, if the PVC differs. */
  templateBytes?: number;
  storageClass?: string;
  accessModes?: string[];
  reclaimPolicy?: string;
  volume?: string;
  /** Nodes or zones that the bound volume can be used from. */
  pinnedTo?: string[];
  deletionAt?: string;
  /** For a leftover PVC, when it was created. */
  createdAt?: string;
  /** For a volume that a restore has replaced, the set whose restore brings it back. */
  replacedIn?: string;
  /** With `replacedIn`: `undo` if it has the restored data, which an undo replaced. Default: `restore`. */
  replacedBy?: 'restore' | 'undo';
  /** With `replacedIn`: set if that restore replaced the data of all replicas. */
  isOfAllReplicas?: true;
  /** With `replacedIn`: set if it lacks the data from before a loss, so that its restore reopens that loss. */
  isAfterLoss?: true;
}

/**
 * If no volume covers the app's data directory, that directory appears with the
 * source `container` and has only name, source and survival.
 *
 * @public
 */
export interface VolumeView {
  /** Set if it lacks the replica's earlier data, or may. */
  earlierData?: 'lost' | 'unconfirmed';
  /** Name of the pod's volume; for a path without a volume, that path. */
  name: string;
  mountPath?: string;
  /** Volume source as in the API, or `container` for a path that no volume covers. */
  source: string;
  survival: Survival;
  /**
   * One sentence on what a restart, a pod loss and a node loss cost.
   * @remarks `omitted: for a plain container directory`
   */
  sentence: string;
  /** Set if the volume is only assumed to survive its node, because its CSI driver is not known. */
  isSurvivalAssumed?: true;
  /** Only with `dies-with-node`, if no node affinity names the node. */
  singleCopy?: SingleCopy;
  claim?: ClaimView;
  usedBytes?: number;
  capacityBytes?: number;
  inodesUsed?: number;
  inodes?: number;
  /** The percentage of the capacity that is not available. Only for writable PVCs. */
  usedPercent?: number;
  /** The figures are those of a disk much larger than the PVC. */
  sharedDisk?: boolean;
  /** Absent if the volume has enough space, or if its usage is unknown. */
  fill?: 'full' | 'filling';
  /** The time left at the current growth. Only while it is `filling`. */
  fullInSeconds?: number;
  /** Whether it holds the app's data. Absent if it does not, or if that is unknown. */
  holdsData?: boolean;
  /** Without holdsData, whether the volume is scratch space or may hold data. */
  content?: 'scratch' | 'maybe-data';
  /** Set if holdsData or content is inferred from names and mount paths. */
  isGuess?: true;
}
