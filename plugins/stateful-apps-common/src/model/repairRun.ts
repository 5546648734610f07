import { AppRef } from './ref';
import { RepairPlan } from './repair';
import { RepairRequest } from './repairRequest';

/**
 * - `running`: somebody works on it, or will again in a moment.
 * - `done`: the cluster is as the plan says; `why` says what was not verified,
 *   and with which commands a person does it.
 * - `stopped`: it ended early, by itself or because it was asked to. What was
 *   changed for a lost quorum is as it was; of a small repair `why` says what stays.
 * - `needs-person`: it ended where a person has to go on; `why` says with what.
 *
 * @public
 */
export type RepairState = 'running' | 'done' | 'stopped' | 'needs-person';

/** What was seen or done in a step. @public */
export interface RepairNote {
  at: string;
  /** For display only; the wording may change. */
  text: string;
  /**
   * Set on notes that later decisions depend on.
   *
   * - `peers-staged`: every surviving server has the same `peers.json`.
   * - `peers-unstaged`: no server read its `peers.json`, and removal has begun.
   * - `restore-verified`: every server has the restored data.
   * - `interrupted`: the backend crashed or lost its lock during the step.
   * - `safety-backup-taken`, `safety-backup-failed`: the result of the backup before a restore.
   * - `restore-sent`: a backup is about to be sent to Consul.
   * - `restore-abandoned`: the restore did not take effect and is not retried.
   * - `backup-refused`: the backup failed verification, or Consul refused it.
   */
  code?:
    | 'peers-staged'
    | 'peers-unstaged'
    | 'restore-verified'
    | 'interrupted'
    | 'safety-backup-taken'
    | 'safety-backup-failed'
    | 'restore-sent'
    | 'restore-abandoned'
    | 'backup-refused';
  /** It tells of data that are lost by the step. */
  isLoss?: true;
  /** With `safety-backup-taken`: the ID of the backup. */
  backup?: string;
  /** With `restore-sent`: the highest Raft index that the cluster was known to have committed. */
  index?: number;
}

/** What became of one step so far. @public */
export interface RepairStepRun {
  /** When it was decided on, before anything was done. ISO 8601. */
  startedAt?: string;
  endedAt?: string;
  /** `unfinished`: what the last note says is left to a person, and nothing waits for it. */
  outcome?: 'done' | 'failed' | 'unfinished';
  /** What was seen and done, the oldest first. */
  notes: RepairNote[];
}

/** A repair that was approved, as the journal has it. @public */
export interface RepairRun {
  id: string;
  ref: AppRef;
  /** UID of the StatefulSet. */
  setUid: string;
  request: RepairRequest;
  /** As it was approved. */
  plan: RepairPlan;
  state: RepairState;
  /** In one sentence, how it ended, or what it waits for. */
  why?: string;
  /** One for each step of the plan. */
  steps: RepairStepRun[];
  /** Entity ref of the user who approved it. */
  approvedBy: string;
  reason: string;
  approvedAt: string;
  endedAt?: string;
  /** Whether it is to end before its next step. */
  isCancelled: boolean;
  /** ID of the backup that a restore took first. To undo the restore, repeat its request with this backup. */
  safetyBackup?: string;
  /** Set if a restore stopped because its safety backup failed. */
  isSafetyBackupFailed?: true;
  /** Set if a restore stopped because the backup failed verification or Consul refused it. */
  isBackupRefused?: true;
}

/** Body of `POST /apps/{cluster}/{namespace}/{name}/repairs`. @public */
export interface RepairApproval {
  /** A UUID for the repair that begins. The same approval with the same id gives the same repair, also where the first answer was lost. */
  id?: string;
  request: RepairRequest;
  /** Of the plan that was read; another one is not carried out. */
  planId: string;
  /** Of that plan: whoever read it long ago has to read it again. */
  expiresAt: string;
  /** Name of the StatefulSet, typed by the person who approves. */
  name: string;
  /** Whether that person accepts what the plan says is lost. */
  acceptsLoss: boolean;
  /** Whether that person accepts a survivor that is stale; asked for only where the plan's loss says that it is. */
  acceptsStaleSurvivor?: boolean;
  /** Confirms the restore of a backup of another app or owner. Required if the plan has `loss.isForeignBackup`. */
  acceptsForeignBackup?: boolean;
  reason: string;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/repairs`. @public */
export interface RepairsView {
  /** The newest first. */
  repairs: RepairRun[];
  /** Why none can be started from here, and what to change; left out where the caller may. */
  off?: string;
  /** Whether nobody else can start one either, as repairs of this app are off; left out with `off`. */
  isOffForAll?: boolean;
}

/** A file that a repair saved before it changed anything. @public */
export interface RepairBackup {
  name: string;
  bytes: number;
  /** Hexadecimal. */
  sha256: string;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/repairs/{id}/backups`. @public */
export interface RepairBackupsView {
  /** Sorted by name. Kept for a week, or for as long as the repair needs an operator. */
  backups: RepairBackup[];
  /** Why the caller can download none, and what to change; left out where the caller may. */
  off?: string;
}

/**
 * What whoever carries out a repair does next. `step` counts the steps of the
 * plan from 0.
 *
 * - `do`: the action of this step, after it was noted that it begins. It may be
 *   asked for again, as after a crash, until it has an outcome. Before a repair
 *   ends early, steps that take back what it changed are asked for out of turn;
 *   `why` then says why it ends, and is kept as that of the run.
 * - `pass`: what this step waits for is seen, or the next one sees what became of
 *   it. It has ended.
 * - `wait`: nothing yet; this step has begun, and is looked at again in a second.
 * - `take-back`: this step is the point of no return; it was decided on, and
 *   nothing of it is seen to be done. What it has prepared is taken away again, as
 *   `peers.json` on every server that it means. It has then failed without ever
 *   having begun: `startedAt` is left out, and its last note is `why`. If something
 *   of it was done after all, nothing is taken away and it stays as it is.
 * - `end`: the repair is over.
 *
 * @public
 */
export type RepairMove =
  | { move: 'do'; step: number; why?: string }
  | { move: 'pass'; step: number; found: string }
  | { move: 'wait'; step: number; why: string }
  | { move: 'take-back'; step: number; why: string }
  | { move: 'end'; state: Exclude<RepairState, 'running'>; why: string };
