import { ObjectFacts } from './facts';
import { LabelRequirement } from './labels';
import { CopyLocation } from './protection';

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
}

export interface VeleroBackupFacts extends ObjectFacts {
  scope: VeleroScope;
  /** The label `velero.io/schedule-name`. */
  schedule?: string;
  location: string;
  /** `completed` includes PartiallyFailed. Absent while it runs or is being deleted. */
  outcome?: 'completed' | 'failed';
  startedAt: string;
  expiresAt?: string;
  /** `defaultVolumesToFsBackup`. */
  copiesFiles: boolean;
  /** Whether it asks the data mover to upload CSI snapshots. */
  movesData: boolean;
  hasResourcePolicy: boolean;
  /** Whether it attempted snapshots, which leave no record per PVC. */
  hasSnapshots: boolean;
  /** `backupItemOperationsAttempted`. */
  operations: number;
}

export interface VeleroLocationFacts extends ObjectFacts {
  isUnavailable: boolean;
  /** What `stateful-apps.io/copy-location` states. */
  copyLocation?: CopyLocation | 'invalid';
  /** The host of `s3Url`. */
  host?: string;
}

/** What one Backup did with one PVC. Equal results are shared. */
export interface VeleroResult {
  /** The Backup's UID, or else its namespace and its name as a label. */
  backupKey: string;
  method: 'files' | 'mover';
  outcome: 'copied' | 'empty' | 'failed' | 'running';
  /** Why it failed. */
  message?: string;
}

/** A PodVolumeBackup or a DataUpload, which this plugin calls a record. */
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
  /** Whether its newest finished Backup failed as a whole. */
  hasFailed: boolean;
  /** The first due time after that Backup. Absent if the expression is not understood. */
  dueAt?: string;
  /** Its newest completed Backup. */
  backup?: VeleroBackupFacts;
  /** The number of that Backup's DataUploads. */
  uploads: number;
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
  /** Why Velero's objects are not current, with the fix. There are no records then. */
  unreadable?: string;
  /** With `unreadable`: whether a Schedule may include the namespace. */
  mayApply?: boolean;
}

export interface CronJobFacts extends ObjectFacts {
  cron: string;
  timeZone?: string;
  isSuspended: boolean;
  isActive: boolean;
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
  /** The first due time after its last success. Absent if the expression is not understood. */
  dueAt?: string;
  /** Why CronJobs are not current, with the fix. */
  unreadable?: string;
}

/** What one backup of another tool holds of one PVC. */
export interface ToolCopy {
  tool: string;
  /** The backup with its tool, as the subject of a sentence. */
  source: string;
  backup: Pick<ObjectFacts, 'uid' | 'namespace' | 'name'>;
  claim: { uid: string; name: string };
  method: VeleroResult['method'];
  takenAt: string;
  expiresAt?: string;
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
