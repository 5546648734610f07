import {
  ClaimFacts,
  ObjectFacts,
  PersistentVolumeFacts,
  PodVolumeFacts,
} from './facts';
import { LabelRequirement } from './labels';
import { CopyLocation } from './protection';

/** When another tool's schedule runs. */
export interface ToolTiming {
  text: string;
  intervalMs: number;
  /** The first due time after its last run. */
  dueAt: string;
  /** A later time to count from, because it was resumed or started late. */
  restartAt?: string;
  /** While it runs: how long the run before took. */
  runMs?: number;
}

/** What a Velero Backup, or a Schedule's template, includes. Its namespaces must never be shown. */
export interface VeleroScope {
  /** Names or globs. Empty for all. */
  namespaces: string[];
  excludedNamespaces: string[];
  /** An object must match one of them, if there are any. */
  selectors: Array<{
    matchLabels?: Record<string, string>;
    matchExpressions?: LabelRequirement[];
  }>;
  hasPods: boolean;
  hasClaims: boolean;
}

export interface VeleroScheduleFacts extends ObjectFacts {
  scope: VeleroScope;
  cron: string;
  isPaused: boolean;
  isInvalid: boolean;
  /** When it last created a Backup. */
  lastRunAt?: string;
  /** When it last skipped a run, by `skipImmediately`. */
  skippedAt?: string;
  /** When its template was last written. */
  changedAt?: string;
}

export interface VeleroBackupFacts extends ObjectFacts {
  scope: VeleroScope;
  /** The label `velero.io/schedule-name`. */
  schedule?: string;
  location: string;
  /** `completed` includes PartiallyFailed. Absent while it runs or is being deleted. */
  outcome?: 'completed' | 'failed';
  /** Set if it is PartiallyFailed. */
  hasErrors: boolean;
  isRunning: boolean;
  startedAt: string;
  completedAt?: string;
  expiresAt?: string;
  /** `defaultVolumesToFsBackup`. */
  copiesFiles: boolean;
  /** Whether it asks the data mover to upload CSI snapshots. */
  movesData: boolean;
  hasResourcePolicy: boolean;
  /** Whether it asks for snapshots that stay in the storage. */
  takesSnapshots: boolean;
  /** Whether it attempted a provider's native snapshots, which leave no record per PVC. */
  hasNativeSnapshots: boolean;
  csiSnapshots: { attempted: number; completed: number };
  /** The VolumeSnapshotClasses that its annotations choose, one for each driver. */
  classes?: string[];
  /** `backupItemOperationsAttempted`. */
  operations: number;
}

export interface VeleroLocationFacts extends ObjectFacts {
  isUnavailable: boolean;
  /** What `stateful-apps.io/copy-location` states. */
  copyLocation?: CopyLocation | 'invalid';
  /** Whether it is a cloud's bucket, or has a public name. */
  isOutside: boolean;
  /** The host of `s3Url`. */
  host?: string;
}

/** What one Backup did with one PVC. Equal results are shared. */
export interface VeleroResult {
  /** The Backup's UID, or else its namespace and its name as a label. */
  backupKey: string;
  method: 'files' | 'mover' | 'snapshot';
  /** For a snapshot: its VolumeSnapshotClass. */
  className?: string;
  outcome: 'copied' | 'empty' | 'failed' | 'running';
  /** Why it failed. */
  message?: string;
}

/** A PodVolumeBackup, a DataUpload or a VolumeSnapshot that Velero took, which this plugin calls a record. */
export interface VeleroRecordFacts extends ObjectFacts {
  claim: { uid: string; namespace: string; name: string };
  result: VeleroResult;
}

/** A record of a finished Backup. */
export interface VeleroRecord extends Pick<
  VeleroRecordFacts,
  'claim' | 'result'
> {
  backup: VeleroBackupFacts;
}

/** A Schedule, with what it has done last. */
export interface VeleroRun {
  schedule: VeleroScheduleFacts;
  /** Its newest finished Backup, if that failed as a whole. */
  failed?: VeleroBackupFacts;
  /** Absent if the expression is not understood. */
  timing?: ToolTiming;
  /** Its newest completed Backup. */
  backup?: VeleroBackupFacts;
  /** The number of that Backup's DataUploads. */
  uploads: number;
  /** The number of its VolumeSnapshots that were seen ready. */
  snapshots: number;
  /** That Backup's location, if it exists. */
  location?: VeleroLocationFacts;
  /** Set if a Service of this cluster serves the location. */
  serviceNamespace?: string;
}

/** What Velero has of one app. */
export interface VeleroInputs {
  /** The Schedules that include the app's namespace. */
  runs: VeleroRun[];
  /** The newest records of the app's PVCs, and all those of earlier PVCs with their names. */
  records: VeleroRecord[];
  /** The Backups of the namespace whose counters show a snapshot of each CSI PVC, newest first. */
  counted: VeleroBackupFacts[];
  /** Why Velero's objects are not current, with the fix. There are no records then. */
  unreadable?: string;
  /** With `unreadable`: whether a Schedule may include the namespace. */
  mayApply?: boolean;
}

export interface CronJobFacts extends ObjectFacts {
  cron: string;
  timeZone?: string;
  isSuspended: boolean;
  activeJobs: number;
  /** When `spec.suspend` was last written. */
  changedAt?: string;
  /** The PVCs and host paths that its Job can write to, unless they are stated to be caches. */
  volumes: PodVolumeFacts[];
  scheduledAt?: string;
  succeededAt?: string;
  /** What `stateful-apps.io/copy-location` states. */
  copyLocation?: CopyLocation | 'invalid';
}

/** The CronJob that an app's annotation names. */
export interface CronJobInputs {
  name: string;
  /** Absent if it does not exist, or is unreadable. */
  job?: CronJobFacts;
  /** Absent if the expression is not understood. */
  timing?: ToolTiming;
  /** Those of the job's PVCs that exist. */
  claims?: Array<{ claim: ClaimFacts; volume?: PersistentVolumeFacts }>;
  /** Why CronJobs are not current, with the fix. */
  unreadable?: string;
}

/** What one backup of another tool holds of one PVC. */
export interface ToolCopy {
  tool: string;
  /** The backup with its tool, as the subject of a sentence. */
  source: string;
  backup: Pick<ObjectFacts, 'uid' | 'namespace' | 'name'>;
  /** Absent for a dump, and if it is only inferred to have each CSI PVC of its time. */
  claim?: { uid: string; name: string };
  /** A `dump` has all of the app's data, and the next one can overwrite it. */
  method: VeleroResult['method'] | 'dump';
  takenAt: string;
  /** Absent if it is not known to expire. */
  expiresAt?: string;
  /** What keeps the copy after a loss, as sentences with their command. */
  urgently?: string;
}

/** What other backup tools have of an app. */
export interface ToolInputs {
  /** The copies that the fields below prove, of present and of earlier PVCs. */
  toolCopies?: ToolCopy[];
  /** Absent without Velero, or without the permission to read it. */
  velero?: VeleroInputs;
  /** Absent unless the app's annotation names a CronJob. */
  cronJob?: CronJobInputs;
}
