import { AppView, BackupStatus } from '../common';

/** The text of a notification. */
export interface Notice {
  title: string;
  description: string;
  severity: 'high' | 'normal' | 'low';
  /** The dialog or the sub-tab that its link opens. */
  repair?: 'renew-certificate';
  tab?: 'history';
}

/** That something is wrong now, or is known to be over. If neither is known, there is no finding. */
export interface Finding {
  /** Names the problem. An open alert is sent again if it changes. Absent if the problem is over. */
  told?: string;
  /** How long the finding must last. */
  delayMs: number;
  /** The delay starts again if this changes. Default: `told`. */
  phase?: string;
  /** Absent if nobody hears of the finding, which is then only recorded. */
  notice?: Notice;
  /** Set if an upgrade can have revealed it: since when it is so, in milliseconds since the epoch. */
  existedAt?: number;
}

/** What a scheduler knows about an app, beyond what its viewers may see. */
export interface ScheduleReport {
  status: BackupStatus;
  noun: 'backup' | 'snapshot';
  /** Why the last run failed. */
  error?: string;
  /** Why the schedule is invalid. */
  invalid?: string;
  dueAt?: string;
  /** The backups that are gone or unreadable: the ID of the newest, and the cause with its fix. */
  lost?: { id: string; message: string };
}

/** The facts that decide an app's alerts. */
export interface AlertCase {
  view: AppView;
  /** The current time, ISO 8601. */
  now: string;
  /** `statefulApps.notifications.delay`. */
  delayMs: number;
  /** Whether the app has had a known state since the backend started. */
  wasKnown?: boolean;
  schedule?: ScheduleReport;
  /** Set in the first minutes after an upgrade from a release with other rules. */
  isUpgrading?: boolean;
}

/** @param told - `Finding.told` of the open alert. */
export type AlertRule = (item: AlertCase, told?: string) => Finding | undefined;

/** Whether the status is unknown only because the cluster cannot be read. */
export function isBlind({ notLive }: AppView): boolean {
  return notLive.some(({ state }) => state === 'stale' || state === 'loading');
}
