import { BackupView } from './backup';
import { Evidence } from './health';
import { RaftMark } from './raftRecord';
import { RepairAction } from './repairAction';

/**
 * What has to hold before an app is repaired, in the order in which it is looked
 * at: first for a lost quorum, then for all else. One that does not hold, or
 * that cannot be told, is a refusal.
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
  OthersHaveData:
    'All other servers are up-to-date voters, and one failure is tolerated.',
  QuorumKept:
    'The forecast keeps quorum, loses no data and recovers automatically.',
  BackupCompatible:
    'The running Consul can read the backup: it is not from a newer version or from Consul Enterprise.',
} as const;

/** @public */
export type RepairGuard = keyof typeof REPAIR_GUARDS;

/** What was found about one guard. @public */
export interface GuardResult {
  guard: RepairGuard;
  outcome: 'pass' | 'fail' | 'unknown';
  /** What is the case and, unless it passes, what to do. */
  sentence: string;
  evidence: Evidence[];
  /** A shell command by which a person can see it. */
  command?: string;
}

/**
 * - `restart-in-place`: the data lie on a volume that outlives the container.
 *   The survivors are told by `peers.json` that they are all there is.
 * - `save-and-rebuild`: the data go with the container. They are saved first,
 *   a new cluster forms, and they are restored into it.
 *
 * @public
 */
export type RepairStrategy = 'restart-in-place' | 'save-and-rebuild';

/** One step of a repair. @public */
export interface RepairStep {
  /** What is done, in one sentence. */
  sentence: string;
  /** Shell commands that do it, each as it stands. */
  commands: string[];
  /** What is to be seen before the next step. */
  expects: string;
  /** From here on there is only the way forward. */
  isPointOfNoReturn?: boolean;
  /** The same, as the plugin does it; left out where only a person can. */
  action?: RepairAction;
}

/** A server whose data are kept. @public */
export interface SurvivorView {
  name: string;
  nodeId: string;
  lastTerm: number;
  lastIndex: number;
}

/** What a repair cannot bring back. @public */
export interface LossStatement {
  sentence: string;
  /** Entries that were seen to exist and that no survivor has, at least. */
  atLeast: number;
  /** Maintenance operations: the replicas that the loss concerns, by pod name. */
  replicas?: string[];
  /** Maintenance operations: whether other servers have a copy of the lost data. */
  hasOtherCopy?: boolean;
  /** The log that was furthest ahead of all ever seen. */
  highest?: RaftMark;
  /**
   * Set where a later leader wrote what no survivor has: the last entry of the
   * best one is of an earlier term than one that was seen. Whoever approves the
   * plan accepts that separately.
   */
  isSurvivorStale?: boolean;
  /**
   * Services through which clients write while a cluster is rebuilt, which is
   * lost: by name, none where no Service is known. Left out where clients are
   * kept away, or need not be.
   */
  openServices?: string[];
  /** Set if a restore uses a backup of another app or owner. The approver confirms that separately. */
  isForeignBackup?: boolean;
}

/**
 * How a lost quorum is repaired, as a person would do it. Making one changes
 * nothing.
 *
 * @public
 */
export interface RepairPlan {
  /** All that apply, in their order. */
  guards: GuardResult[];
  /** The first guard that does not pass; there are no steps then. */
  refusedBy?: RepairGuard;
  strategy?: RepairStrategy;
  /** Why this way and no other. */
  why?: string;
  /** The furthest ahead first. */
  survivors: SurvivorView[];
  loss?: LossStatement;
  steps: RepairStep[];
  /** What the repair leaves as it is. */
  untouched: string[];
  /** `status.updateRevision` of the set; of another one it would be another plan. */
  revision?: string;
  /** Raft's ids of the servers that are left out; one that shows up again ends the repair. */
  leftOut?: string[];
  /** The backup that a restore uses. */
  backup?: Pick<
    BackupView,
    | 'id'
    | 'app'
    | 'createdAt'
    | 'consul'
    | 'counts'
    | 'trigger'
    | 'afterLossAt'
    | 'isForeign'
  >;
  madeAt: string;
  /** Names, addresses and ids in it may be others after this instant. */
  expiresAt: string;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/repair-plan`. @public */
export interface RepairPlanView extends RepairPlan {
  /** Stays the same as long as the plan rests on the same facts. */
  id: string;
  /** The instant of the data. */
  asOf: string;
}
