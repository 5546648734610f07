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
    'Too few voters are left for a leader, and every server that is left has said so for a while.',
  NoWayBack:
    'The quorum cannot come back by itself: waiting would not be better.',
  LostServersFenced:
    'No server that is left out can ever start again with its old data.',
  BestSurvivor:
    'The log that is furthest ahead is known, and the server that has it is kept.',
  NobodyElseActs:
    'Nothing else changes the app meanwhile: no roll-out, no drain, no deletion, no tool that puts back what its source says.',
  CanFormAgain:
    'Where the last copy of the data has to go: the servers can form a new cluster to restore it into.',
  Applies: 'What is asked for is there, and there is something to do about it.',
  HasLeader: 'Consul has a leader, which has to agree.',
  GoneForGood:
    'What is given up runs nowhere, and does not come back by itself.',
  OthersHaveData:
    'All other servers vote and have caught up, and one may be lost.',
  QuorumKept:
    'As the forecast has it, the quorum is kept, no data are lost, and all comes back by itself.',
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
