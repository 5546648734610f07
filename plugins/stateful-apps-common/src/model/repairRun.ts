import { AppRef } from './ref';
import { RepairPlan } from './repair';
import { RepairRequest } from './generated/repairRequest';
import { RestoreChanges } from './restoreChanges';

/**
 * The state of a repair.
 *
 * - `running`: a backend is executing it, or will resume it shortly.
 * - `done`: the plan is complete. `why` lists anything that was not verified,
 * with the commands to verify it.
 * - `stopped`: it failed or was cancelled early. A quorum repair is rolled
 * back; for a maintenance operation, `why` lists the changes that remain.
 * - `needs-person`: an operator must continue; `why` names the step.
 *
 * @public
 */
export type RepairState = 'running' | 'done' | 'stopped' | 'needs-person';

/** An observation or action recorded during a step. @public */
export interface RepairNote {
  at: string;
  /** For display only; the wording may change. */
  text: string;
  /** `text` without its names of keys, tokens and services, for a place that other users can read. Omitted if it has none. */
  countsOnly?: string;
  /** What a container printed. Only callers who may read the app's logs get it. */
  output?: string;
  /**
   * Set on notes that later decisions depend on.
   *
   * - `peers-staged`: every surviving server has the same `peers.json`.
   * - `peers-unstaged`: no server read its `peers.json`, and removal has begun.
   * - `restore-verified`: every server has the restored data.
   * - `interrupted`: the backend crashed or lost its lock during the step.
   * - `safety-backup-taken`, `safety-backup-failed`: the result of the backup before a restore.
   * - `restore-compared`: the backup was compared with the cluster just before the restore.
   * - `keys-held`: a restore of selected keys left locked keys alone.
   * - `keys-unchanged`: a restore of selected keys wrote and deleted no key.
   * - `clients-unknown`: after a restore into new servers, client agents may lack a server.
   * - `token-rejected`: Consul no longer accepts the `repairToken` after a restore.
   * - `restore-sent`: a backup is about to be sent to Consul.
   * - `restore-abandoned`: the restore did not take effect and is not retried.
   * - `backup-refused`: the backup failed verification, or Consul refused it.
   * - `retrying`: an attempt did not finish the step, and is repeated.
   * - `obstacle`: while this is its last note, the step cannot continue without an operator.
   * - `obstacle-gone`: that obstacle is no longer reported.
   * - `pods-lost`: pods were deleted while their StatefulSet was recreated.
   * @remarks `type: string`
   */
  code?:
    | 'peers-staged'
    | 'peers-unstaged'
    | 'restore-verified'
    | 'interrupted'
    | 'safety-backup-taken'
    | 'safety-backup-failed'
    | 'restore-compared'
    | 'keys-held'
    | 'keys-unchanged'
    | 'clients-unknown'
    | 'token-rejected'
    | 'restore-sent'
    | 'restore-abandoned'
    | 'backup-refused'
    | 'retrying'
    | 'obstacle'
    | 'obstacle-gone'
    | 'pods-lost';
  /** Set if the note describes data that the step loses. */
  isLoss?: true;
  /** The Consul version that the image of an upgrade reported. */
  version?: string;
  /** The ID of the backup that the step took. */
  backup?: string;
  /**
   * With `restore-sent`: the highest Raft index that the cluster was known to have committed.
   * @remarks `type: integer`
   */
  index?: number;
  /** Only in stored runs, with `restore-sent`: the ID of the emptied cluster, if the app had lost its data. */
  emptiedId?: string;
  /** The volume that `restore-volumes` gives a PVC, and its reclaim policy before the restore. */
  incoming?: { claim: string; volume: string; policy: string };
}

/** The progress of one step. @public */
export interface RepairStepRun {
  /** When the intent was journaled, before anything was changed. ISO 8601. */
  startedAt?: string;
  endedAt?: string;
  /**
   * `unfinished`: the repair continues, and the last note describes what an
   * operator must finish.
   */
  outcome?: 'done' | 'failed' | 'unfinished';
  /** Oldest first. */
  notes: RepairNote[];
}

/** A note or a loss, which the plugin words when it shows a run. Any release can add codes. @public */
export interface RunStatement {
  code: string;
  /** Never the name of a key, a token or a service. */
  values?: { [name: string]: string };
}

/** An approved repair, as stored in the journal. @public */
export interface RepairRun {
  /** @remarks `format: uuid` */
  id: string;
  ref: AppRef;
  /** UID of the StatefulSet. */
  setUid: string;
  request: RepairRequest;
  /** The plan as it was approved. */
  plan: RepairPlan;
  state: RepairState;
  /** How the repair ended, or what it is waiting for. */
  why?: string;
  /** The plan's `notes` as codes. Can be absent if all are plain text. */
  notes?: RunStatement[];
  /** The losses that have a code: those that a restore accepts, and those that `why` reports. */
  losses?: RunStatement[];
  /** One for each step of the plan. */
  steps: RepairStepRun[];
  /** Entity ref of the user who approved it. */
  approvedBy: string;
  reason: string;
  approvedAt: string;
  endedAt?: string;
  /**
   * Whether cancellation was requested. It takes effect before the next step.
   */
  isCancelled: boolean;
  /** Set if its scaffolder task was cancelled. The scaffolder does not report by whom. */
  isTaskCancelled?: true;
  /** ID of the backup that a restore took first. To undo the restore, repeat its request with this backup. */
  safetyBackup?: string;
  /** Set if a restore stopped because its safety backup failed. */
  isSafetyBackupFailed?: true;
  /** Set if a restore stopped because the backup failed verification or Consul refused it. */
  isBackupRefused?: true;
  /** What a restore changes, as compared just before its first write. */
  changes?: RestoreChanges;
  /** For an app's latest run, if it ended early: the operations that finish it, roll it back or try it again. */
  next?: RepairRequest[];
}

/** Body of `POST /apps/{cluster}/{namespace}/{name}/repairs`. @public */
export interface RepairApproval {
  /**
   * ID of the new repair. Generated if omitted. Repeating an approval with the same
   * ID returns the same repair.
   * @remarks `format: uuid`
   */
  id?: string;
  request: RepairRequest;
  /**
   * ID of the reviewed plan. No other plan is run. The approval is refused if the
   * plan has changed.
   */
  planId: string;
  /**
   * Expiry of the reviewed plan; request the plan again after this time. A value
   * beyond a plan's maximum lifetime is refused.
   */
  expiresAt: string;
  /** Name of the StatefulSet, typed by the approver. @remarks `maxLength: 253` */
  name: string;
  /** Must be true if the plan has a `loss`, or a risk with `isLoss`. */
  acceptsLoss?: boolean;
  /**
   * Accepts that a later leader wrote entries that no surviving server has, or that
   * the survivor's log is hidden. Required if the plan has loss.isSurvivorStale.
   */
  acceptsStaleSurvivor?: boolean;
  /**
   * Confirms a backup of another app or owner. Required if the plan has
   * loss.isForeignBackup.
   */
  acceptsForeignBackup?: boolean;
  /**
   * The codes of the accepted risks, including all with isRequired. Absent means
   * none.
   * @remarks `maxItems: 32, items: { maxLength: 64 }`
   */
  acceptsRisks?: string[];
  /** @remarks `minLength: 1, maxLength: 500` */
  reason: string;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/repairs`. @public */
export interface RepairsView {
  /** Newest first. */
  repairs: RepairRun[];
  /** Pass this as `cursor=` to get older repairs. Absent on the last page. */
  nextCursor?: string;
  /**
   * Why the caller cannot start a repair, and how to fix that. Absent if the
   * caller can.
   */
  off?: string;
  /**
   * Whether repairs of this app are disabled for everyone. Absent without
   * `off`.
   */
  isOffForAll?: boolean;
}

/** A file that a repair saved before it changed anything. @public */
export interface RepairBackup {
  /** @remarks `maxLength: 300` */
  name: string;
  bytes: number;
  /** Hexadecimal. @remarks `pattern: '^[0-9a-f]{64}$'` */
  sha256: string;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups`. @public */
export interface RepairBackupsView {
  /** Sorted by name. Kept for a week, or for as long as the repair needs an operator. */
  backups: RepairBackup[];
  /**
   * Why the caller cannot download them, and how to fix that. Absent if the
   * caller can.
   */
  off?: string;
}

/**
 * The executor's next move. `step` is a zero-based index into the plan's steps.
 *
 * - `do`: journal the start of the step, then run its action. It can be
 * requested again, as after a crash, until it has an outcome. Before a repair
 * stops early, rollback steps are requested out of order; `why` is then the
 * cause, and is stored on the run.
 * - `pass`: finish the step. Its condition is met, or the next step checks its
 * result.
 * - `wait`: the step has started; check again in a second. With `isObstacle`,
 * only an operator can end the wait. With `isOpenEnded`, it has no time limit and
 * can take hours, so check less often.
 * - `take-back`: the point of no return was journaled, but has had no visible
 * effect. Remove what it prepared, such as `peers.json` on each server. The
 * step then counts as failed and never started: `startedAt` is removed, and its
 * last note is `why`. If it did have an effect, nothing is removed.
 * - `end`: the repair is over. `losses` has the codes of what `why` reports.
 */
export type RepairMove =
  | { move: 'do'; step: number; why?: string }
  | { move: 'pass'; step: number; found: string }
  | {
      move: 'wait';
      step: number;
      why: string;
      isObstacle?: boolean;
      isOpenEnded?: boolean;
    }
  | { move: 'take-back'; step: number; why: string }
  | {
      move: 'end';
      state: Exclude<RepairState, 'running'>;
      why: string;
      losses?: RunStatement[];
    };

/** Response of `GET /activity`: the operations of all apps. @public */
export interface ActivityView {
  /** Newest first. */
  items: Array<
    Pick<
      RepairRun,
      | 'id'
      | 'ref'
      | 'state'
      | 'why'
      | 'approvedBy'
      | 'reason'
      | 'approvedAt'
      | 'endedAt'
    > & {
      /** The operation's name in the API. */
      repair: string;
      /** The request as a phrase, such as "Scale to 5 replicas". */
      title: string;
    }
  >;
  /** Pass this as `cursor=` to get older operations. Absent on the last page. */
  nextCursor?: string;
}
