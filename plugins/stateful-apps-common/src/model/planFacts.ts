import { ChangeFacts } from './create';
import { ClaimFacts, PersistentVolumeFacts } from './facts';
import { PodStartFacts } from './podStart';
import { RepairRun } from './repairRun';
import { VolumeSnapshotFacts } from './snapshots';
import { AutoscalerFacts } from './workload';

/** The Lease that a node's kubelet renews as its heartbeat. */
export interface NodeLeaseFacts {
  node: string;
  /**
   * When the API server last accepted a renewal, by its own clock, ISO 8601.
   * Absent if unknown.
   */
  renewedAt?: string;
  /** How many milliseconds the node's clock is ahead of the API server's. */
  aheadMs?: number;
  /** The first renewal after a gap, if a gap was observed. */
  resumedAt?: string;
  /** Why the last renewal is unknown, as a clause that ends a sentence. */
  unknown?: string;
}

/** The facts that are not watched. Each is read only for a plan whose planner `needs` it, and is absent if unknown. */
export interface PlanFacts {
  /** Leases of the nodes in `nodesToHear`. */
  nodeLeases: readonly NodeLeaseFacts[];
  /** Whether the gateway has a `snapshotToken` for this app. */
  hasSnapshotToken: boolean;
  /** The runs that ended early after a change, newest first. */
  stoppedRuns: readonly RepairRun[];
  autoscalers: AutoscalerFacts[];
  /** The pods of any workload that mount the PVCs of a request, or why they are unknown. */
  claimUsers: Array<{ pod: string; claim: string }> | { unknown: string };
  /** All PVCs of the namespace, and the unbound PersistentVolumes. */
  storage: { claims: ClaimFacts[]; available: PersistentVolumeFacts[] };
  /** What a change of the settings, the image or the certificate would do. */
  change: ChangeFacts;
  /** The VolumeSnapshot that a request names, if it is not among the app's. */
  requestedSnapshot: VolumeSnapshotFacts;
  /** The PVCs of the whole namespace that wait to be filled from a snapshot. */
  pendingClaims: ClaimFacts[];
  /** `statefulApps.snapshots.copyImage`. */
  copyImage: string;
}

/** Those that shared code reads, such as the judge. A planner gets the others only by naming them. */
export interface SharedFacts extends Partial<
  Pick<
    PlanFacts,
    | 'nodeLeases'
    | 'hasSnapshotToken'
    | 'autoscalers'
    | 'storage'
    | 'change'
    | 'requestedSnapshot'
  >
> {
  /** What a new pod would find. Read for every plan that starts pods. */
  podStart?: PodStartFacts;
}
