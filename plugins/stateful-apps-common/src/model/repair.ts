import { AppOptions } from './appOptions';
import { BackupView } from './backup';
import { ObjectChange } from './create';
import { Evidence } from './health';
import { UnconfirmedHost } from './hostConfirmation';
import { RaftMark } from './raftRecord';
import { RepairAction } from './repairAction';
import { RepairRequest } from './generated/repairRequest';
import { RepairRisk } from './repairRisk';

/**
 * The prechecks of repairs, in the order in which they run: first those of a
 * quorum repair, then those of other operations. A precheck that fails or is
 * unknown refuses the plan.
 *
 * @public
 */
export const REPAIR_GUARDS = {
  QuorumLost:
    'Too few voters remain to elect a leader, and every surviving server has reported that for a while.',
  NoWayBack:
    'Quorum cannot return with existing data, so waiting would not help.',
  LostServersFenced: 'No excluded server can start again with its old data.',
  BestSurvivor: 'The most up-to-date server is known, and is kept.',
  NobodyElseActs: 'No rollout, drain, deletion or GitOps sync can interfere.',
  CanFormAgain:
    'For a rebuild: the servers can form a new cluster to restore the data into.',
  Applies: 'The target exists, and the operation would change something.',
  HasLeader: 'Consul has a leader, which must commit the change.',
  GoneForGood:
    'The server or volume to be removed is not running, and cannot return automatically.',
  DataKept:
    'No step deletes a PVC that a replica needs, or the pod of a Terminating PVC.',
  OthersHaveData:
    'All other servers are up-to-date voters, or a majority is if the server is already down.',
  PrimaryKept:
    "A current replica can succeed Patroni's primary, and no diverged replica can.",
  QuorumKept:
    'The forecast keeps quorum, loses no data and recovers automatically.',
  DisruptionAllowed: 'Every PodDisruptionBudget allows the pods to stop.',
  CanStart:
    'Nothing known keeps a new pod from starting, or from joining this cluster.',
  VersionStep:
    'The new Consul image has the same edition, and is a supported step from the running version.',
  BackupCompatible:
    'The running Consul can read the backup: it is not from a newer version or from Consul Enterprise.',
  CanRestore:
    'The servers have the disk space for the backup, and accept the token before and after the restore.',
  EnoughMemory:
    'Each server can hold the restored data beside its current data within its memory limit.',
  FederationKept:
    'In a federation, the backup is from this datacenter, and its effect on the others is known.',
  Admitted:
    'No admission rule or quota is known to reject a write that the operation needs.',
} as const;

/** @public */
export type RepairGuard = keyof typeof REPAIR_GUARDS;

/** The result of one precheck. @public */
export interface GuardResult {
  guard: RepairGuard;
  outcome: 'pass' | 'fail' | 'unknown';
  /** What was found and, unless it passed, how to fix it. */
  sentence: string;
  evidence: Evidence[];
  /** A shell command that checks or resolves it. */
  command?: string;
  /** When it is expected to pass, ISO 8601. Set if only time is missing. */
  passesAt?: string;
  /** Set if it fails only because the app is already as requested. */
  isUnchanged?: boolean;
  /** Operations that resolve a failed precheck, or that apply instead. */
  next?: RepairRequest[];
  /** The hosts that must be confirmed off, by an administrator or with `command`. */
  hosts?: UnconfirmedHost[];
}

/**
 * How a lost quorum is recovered.
 *
 * - `restart-in-place`: the data is on a volume that survives a container
 * restart. The surviving servers are recovered with `peers.json`.
 * - `save-and-rebuild`: the data is in the container. It is saved first, and
 * restored into a new cluster.
 *
 * @public
 */
export type RepairStrategy = 'restart-in-place' | 'save-and-rebuild';

/** One step of a repair. @public */
export interface RepairStep {
  /** What the step does. */
  sentence: string;
  /** Shell commands that perform the step, ready to run. */
  commands: string[];
  /** The expected result, to confirm before the next step. */
  expects: string;
  /** The repair cannot be cancelled or rolled back once this step starts. */
  isPointOfNoReturn?: boolean;
  /** The step as the plugin executes it. Absent if it must be run manually. */
  action?: RepairAction;
}

/** A surviving server whose data is kept. @public */
export interface SurvivorView {
  name: string;
  nodeId: string;
  lastTerm: number;
  lastIndex: number;
  /** Set if the server cannot check tokens, which hides its log. `nodeId` is then the recorded one, and `lastTerm` and `lastIndex` are 0. */
  isLogHidden?: true;
}

/** The data that a repair loses. @public */
export interface LossStatement {
  sentence: string;
  /**
   * A lower bound on the observed Raft entries that no surviving server has.
   */
  atLeast: number;
  /** Maintenance operations: the replicas that the loss concerns, by pod name. */
  replicas?: string[];
  /** Maintenance operations: whether other servers have a copy of the lost data. */
  hasOtherCopy?: boolean;
  /** Set if only a web server's pages, or edits to them, are lost. */
  isPagesOnly?: boolean;
  /** The most up-to-date log ever observed. */
  highest?: RaftMark;
  /**
   * Set if a later leader wrote entries that no surviving server has: a later
   * term was observed than that of the best survivor's last entry. Also set if
   * the survivor's log is hidden. The approver accepts that separately.
   */
  isSurvivorStale?: boolean;
  /**
   * Names of the Services that cannot be blocked during a rebuild, so writes
   * through them are lost. Empty if no Service is known. Absent if client
   * traffic is blocked, or need not be.
   */
  openServices?: string[];
  /** Set if a restore uses a backup of another app or owner. The approver confirms that separately. */
  isForeignBackup?: boolean;
}

/**
 * What a refused plan is expected to become once its prechecks have had the
 * time that they need. It cannot be approved, and the final plan can differ.
 *
 * @public
 */
export interface RepairWait {
  /** When the last precheck is expected to pass, ISO 8601. @remarks `format: date-time` */
  until: string;
  /** The reason for the wait. */
  sentence: string;
  strategy?: RepairStrategy;
  /** @remarks `type: object, required: [ sentence, atLeast ]` */
  loss?: LossStatement;
  /** They have no commands, which are not safe to run during the wait. */
  steps: Pick<RepairStep, 'sentence' | 'isPointOfNoReturn'>[];
}

/**
 * The prechecks and steps of a repair. Creating a plan changes nothing.
 *
 * @public
 */
export interface RepairPlan {
  /** The applicable prechecks, in order. */
  guards: GuardResult[];
  /**
   * The first precheck that did not pass. The plan then has no steps, unless it
   * is a quorum repair that admission refuses: that keeps steps to run manually.
   */
  refusedBy?: RepairGuard;
  /** What the prechecks could not verify, one sentence each. It does not refuse the plan. */
  notChecked?: string[];
  /** What the approver accepts with `acceptsRisks`. Absent if there are none. */
  risks?: RepairRisk[];
  /** Expected effects that need no consent, such as downtime and cleared scratch space. */
  notes?: string[];
  /** What to do afterwards in the tool that deploys the app, in order. The result repeats it. */
  followUp?: string[];
  /** Set if the plan is refused only because time is missing. */
  wait?: RepairWait;
  strategy?: RepairStrategy;
  /** Why this strategy or operation applies. */
  why?: string;
  /** The most up-to-date server first. */
  survivors: SurvivorView[];
  loss?: LossStatement;
  steps: RepairStep[];
  /** What the repair does not change. */
  untouched: string[];
  /**
   * `status.updateRevision` of the StatefulSet. Another revision invalidates
   * the plan.
   */
  revision?: string;
  /** If the plan adds replicas: the ordinal of the first. */
  nextOrdinal?: number;
  /** For `snapshot-volumes`: the name of the new set. */
  snapshotName?: string;
  /** For `finish`: the stopped run whose steps it continues. */
  finishes?: { id: string; request: RepairRequest };
  /** Raft IDs of the excluded servers. The repair stops if one returns. */
  leftOut?: string[];
  /** For `update` and `roll-back`: the objects that change, with their diffs. */
  changes?: ObjectChange[];
  /** For `update` without any settings: the current ones. @remarks `type: object` */
  settings?: AppOptions;
  /** The backup that a restore uses. @remarks `$ref: PlannedBackup` */
  backup?: Pick<
    BackupView,
    | 'id'
    | 'app'
    | 'createdAt'
    | 'uploadedAt'
    | 'consul'
    | 'counts'
    | 'trigger'
    | 'afterLossAt'
    | 'isDuringLoss'
    | 'lostClusterId'
    | 'isForeign'
  > & {
    /** Whether it has the lost data. Absent unless a loss is open, or returns with this backup. */
    holds?: 'expected' | 'other' | 'unknown';
  };
  madeAt: string;
  /**
   * When the plan expires, because its names, addresses and IDs may have
   * changed.
   */
  expiresAt: string;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/repair-plan`. @public */
export interface RepairPlanView extends RepairPlan {
  /**
   * A hash of the actions, their targets and the accepted loss. It does not
   * depend on wording.
   */
  id: string;
  /** When the data was current, ISO 8601. */
  asOf: string;
  /**
   * The permissions that the caller or the repair ServiceAccount lacks,
   * and how to grant them. An approval is refused; the commands still apply.
   */
  missingAccess?: string;
  /** Why the caller cannot confirm the `hosts` of a precheck, and whom to ask. */
  cannotConfirm?: string;
}
