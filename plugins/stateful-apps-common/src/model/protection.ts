import { RestoreTestStatus } from './restoreTest';

/** The protection states, worst first. @public */
export const PROTECTION_STATES = [
  'failing',
  'unprotected',
  'local',
  'unknown',
  'protected',
  'no-data',
] as const;

/**
 * - `failing`: a schedule applies, but it failed, or is overdue or invalid.
 * - `unprotected`: nothing is known to save all of the data regularly.
 * - `local`: current copies cover all data, but do not survive a loss that they must.
 * - `unknown`: the evidence is unreadable, not there yet, or only declared.
 * - `protected`: current backups or snapshots cover all data, and survive every loss that they must.
 * - `no-data`: no volume holds data, or may.
 *
 * @public
 */
export type ProtectionState = (typeof PROTECTION_STATES)[number];

/**
 * The rule that gave a protection its state. The first that applies wins.
 *
 * - `DataLost`: a loss is open.
 * - `DataUnconfirmed`: a replica may lack its data, and nobody has answered.
 * - `NoData`: no volume holds data.
 * - `TestFailed`: a restore test failed, and no newer copy has passed.
 * - `TestRefused`: the driver has twice refused to restore a snapshot.
 * - `Covered`: current copies cover all data, and survive every loss that they must.
 * - `ScheduleFailing`, `ToolFailing`: this plugin's schedule, or another tool's, fails.
 * - `CopyInDoubt`: a copy may not restore, or may lack data.
 * - `LocationUnknown`: it is unknown which losses a copy survives.
 * - `ToolUnknown`: another tool may have a copy.
 * - `CopyUnusable`: the storage cannot restore its snapshots.
 * - `LocalOnly`: the copies do not survive a loss that they must.
 * - `Unreadable`: the PVCs or their snapshots cannot be read.
 * - `RunPending`: the next scheduled run decides.
 * - `ToolDeclared`: an annotation names a tool that this plugin cannot read.
 * - `ToolIdle`: another tool is paused, or omits the data.
 * - `NotSchedulable`: no schedule of this plugin can protect the app.
 * - `NotScheduled`: a schedule would protect it.
 *
 * @public
 */
export type ProtectionCode =
  | 'DataLost'
  | 'DataUnconfirmed'
  | 'NoData'
  | 'TestFailed'
  | 'TestRefused'
  | 'Covered'
  | 'ScheduleFailing'
  | 'ToolFailing'
  | 'CopyInDoubt'
  | 'LocationUnknown'
  | 'ToolUnknown'
  | 'CopyUnusable'
  | 'LocalOnly'
  | 'Unreadable'
  | 'RunPending'
  | 'ToolDeclared'
  | 'ToolIdle'
  | 'NotSchedulable'
  | 'NotScheduled';

/** The losses that a copy can survive: of a PVC, its node, its namespace and its cluster. @public */
export const LOSS_KINDS = ['pvc', 'node', 'namespace', 'cluster'] as const;

/** A loss that a copy can survive. @public */
export type LossKind = (typeof LOSS_KINDS)[number];

/** The default of `statefulApps.protection.mustSurvive`. @internal */
export const DEFAULT_LOSSES: readonly LossKind[] = ['pvc', 'node'];

/**
 * Where a copy is stored: with its `volume`, on its volume's `node`, in the
 * cluster's `storage`, or `remote` from the cluster.
 *
 * @public
 */
export type CopyLocation = 'volume' | 'node' | 'storage' | 'remote';

/** Whether a current copy survives a loss. @public */
export type SurvivalAnswer = 'yes' | 'no' | 'unknown';

/** The answer for one PVC and one loss. @public */
export interface SurvivingCopy {
  answer: SurvivalAnswer;
  /** `stated` by an annotation, or `assumed` for unknown storage. Absent if the storage is known. */
  basis?: 'stated' | 'assumed';
  /** With `stated`: the object or the setting that states it, such as `CronJob dump`. */
  statedBy?: string;
  /** For `yes`: what took the newest copy that survives, such as `Scheduled snapshots`. */
  source?: string;
  /** For `yes`: when that copy was taken. */
  takenAt?: string;
}

/** The losses that the data of one PVC survives. Consul's backups have one entry for the whole app. @public */
export interface ProtectedVolume {
  name: string;
  pvc: SurvivingCopy;
  node: SurvivingCopy;
  namespace: SurvivingCopy;
  cluster: SurvivingCopy;
}

/** A data loss that is neither restored nor accepted. @public */
export interface OpenLoss {
  /** When the newest part of it happened. A request to accept the loss repeats this value. */
  at: string;
  /** Set if another replica may have the data, so that the status does not report the loss: what was lost, and what to do. */
  warning?: string;
  /** Set if an earlier loss is still open: when that happened. */
  earlierAt?: string;
  /** Set while only a person knows whether the data is there. */
  question?: {
    /** What changed, and the question. */
    text: string;
    /** The names of the changes, which an answer repeats. */
    changes: string[];
    /** Whether another replica may have the data. */
    mayBeCopied: boolean;
    /** The commands that answer it. */
    yes: string;
    no: string;
  };
}

/** Names the loss to accept. @public */
export interface LossAcceptance {
  /** `loss.at` of the app's view. */
  at: string;
  /** Answers `loss.question` instead. With `false`, the loss stays open. */
  hasData?: boolean;
}

/** When an app's backups or scheduled snapshots are taken. @public */
export interface ProtectionSchedule {
  /** The schedule as it is written. If it is invalid, the other fields describe the default that runs. */
  text: string;
  /** The longest time between two runs that start on time. Snapshots are at least an hour apart. */
  intervalSeconds: number;
  /** The earliest start of the next run, which is due if this is in the past. Absent with `isRunning`, and while no run can start. */
  nextAt?: string;
  /** Set while a set of snapshots is being taken, or another tool runs. */
  isRunning?: true;
  /** Set if the schedule is another tool's, such as `CronJob dump`. */
  tool?: string;
}

/** The last time that a backup or a snapshot was read back. @public */
export interface RestoreTrial {
  /**
   * - `restore`: a restore of volumes or of a Consul backup finished. Putting back replaced volumes does not count.
   * - `rehearsal`: a Consul backup was restored in a scratch pod.
   */
  kind: 'restore' | 'rehearsal';
  triedAt: string;
}

/** How another backup tool works for an app. @public */
export interface BackupToolStatus {
  /** Such as `Velero schedule nightly` or `CronJob dump`. */
  name: string;
  /** `idle` is paused, or was not asked to copy all data. */
  state: 'failing' | 'unknown' | 'idle' | 'working';
  /** The cause and the fix, in English sentences. Absent for `working`. */
  reason?: string;
}

/** Another tool's backup with a copy of lost PVCs, and how to restore it. This plugin never runs the steps. @public */
export interface ToolRestore {
  /** The backup with its tool, such as `Velero backup nightly-0300`. */
  source: string;
  backup: string;
  takenAt: string;
  claims: string[];
  /** Show it before the steps. */
  warning: string;
  steps: Array<{ sentence: string; command: string }>;
}

/** Whether an app's data can be brought back. Only evidence gives `protected`. @public */
export interface Protection {
  state: ProtectionState;
  /** Absent if the app could not be assessed. */
  code?: ProtectionCode;
  /** The evidence, or what is missing and its fix, in English sentences. */
  reason: string;
  /** When the newest backup or ready snapshot was taken, even a manual one. */
  newestAt?: string;
  /** Absent if no schedule applies, and until its status has been read. */
  schedule?: ProtectionSchedule;
  /** Absent if no restore was ever tried. */
  lastRestore?: RestoreTrial;
  /** Absent if the app has no data, or no copy that this plugin can test. */
  test?: RestoreTestStatus;
  /** For each loss, the worst answer of any PVC. Absent if no PVC has a current copy. */
  survives?: {
    pvc: SurvivalAnswer;
    node: SurvivalAnswer;
    namespace: SurvivalAnswer;
    cluster: SurvivalAnswer;
  };
  /** The answers for each PVC with data. Only in an app's view, and only with `survives`. */
  volumes?: ProtectedVolume[];
  /** The other tools' schedules that apply. Only in an app's view. */
  tools?: BackupToolStatus[];
  /** Other tools' backups with the data of an open loss. Only in an app's view. */
  restores?: ToolRestore[];
  /** Set if the state is `protected` only by a CronJob's exit code and its owner's statement. */
  isStated?: true;
  /** Set if the state is `unknown` until a scheduled run has finished. */
  isPending?: true;
  /** Set without a `schedule` of this plugin, if one would protect the app or can be changed. */
  isSchedulable?: true;
}
