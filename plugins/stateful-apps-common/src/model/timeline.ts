import { BackupRun } from './backup';
import { Evidence, HealthState } from './health';

/**
 * The subject of a timeline entry.
 *
 * - `verdict`: the status of the app.
 * - `identity`: the pod of one replica.
 * - `member`: a Consul server, the leader or the voters.
 * - `claim`: a PVC.
 * - `cluster`: the StatefulSet, and the nodes that its pods run on.
 * - `action`: something that a user did through this plugin.
 *
 * @public
 */
export type TimelineLane =
  'verdict' | 'identity' | 'member' | 'claim' | 'cluster' | 'action';

/** One thing that happened to an app. @public */
export interface TimelineEntry {
  /** When it was first seen, ISO 8601. */
  at: string;
  lane: TimelineLane;
  /** The replica that it concerns. Absent unless it concerns exactly one. */
  ordinal?: number;
  /**
   * Reason code in PascalCase, stable across versions. A status entry uses the
   * status's reason code. Events have these:
   *
   * - Pod: `PodCreated`, `PodEnding`, `PodGone`, `PodReplaced`, `PodMoved`, `ContainerRestarted`
   * - Member: `MemberJoined`, `MemberLeft`, `MemberFailed`, `BecameVoter`, `LostVote`, `StartedWithoutData`, `LeaderElected`, `LeaderLost`, `DataRestored`
   * - PVC: `ClaimCreated`, `ClaimBound`, `ClaimLost`, `ClaimDeleted`
   * - Cluster: `Scaled`, `RevisionChanged`, `SetDeleted`, `SetMadeAnew`, `NodeReady`, `NodeNotReady`, `NodeCordoned`, `NodeUncordoned`
   * - Action: `AppCreated`, `AppChanged`, `AppDeleted`, `RepairStarted`, `RepairDone`, `RepairStopped`, `RepairNeedsPerson`
   */
  reason: string;
  /** The message, in English. */
  sentence: string;
  /** Status entries: the new state. */
  state?: HealthState;
  /**
   * Status entries: the previous state, which equals `state` if only the reason
   * changed. Absent in the first entry.
   */
  was?: HealthState;
  /** Action entries: entity reference of the user who requested it. */
  initiator?: string;
  /** Where it was read. */
  evidence: Evidence[];
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/timeline`. @public */
export interface TimelineView {
  /** When the data was current, ISO 8601. */
  asOf: string;
  /** Newest first. @remarks `maxItems: 200` */
  items: TimelineEntry[];
  /**
   * The newest runs of the app's schedule, newest first. For snapshots, `backupId` names the set,
   * and a run is `running` until its set is ready. Only on the first page, and absent if there are none.
   * @remarks `maxItems: 50`
   */
  scheduledRuns?: BackupRun[];
  /** Pass this as `cursor=` to get older entries. Absent on the last page. */
  nextCursor?: string;
}
