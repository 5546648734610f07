import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import {
  BackupStatus,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Notice } from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, isoTime } from '../../lib/clock';
import { adviceAfter, retryDelayMs } from '../../notifications/failures';
import {
  hasRecipients,
  notifyOwners,
  Recipients,
} from '../../notifications/notifyOwners';
import { AppRecord } from '../../state/AppStore';
import { BackupSettings, scheduleOf } from '../settings';
import { BackupState, BackupStates, setKeyOf } from './BackupStates';

/** What one backend replica remembers about the notifications of one StatefulSet. */
export interface NoticeTimers {
  /** Since when the status has been `failed` or `overdue`. */
  problemSince?: number;
  /** Failed attempts in a row, and when the next one is due. */
  retry?: { failures: number; at: number };
}

interface Announcement {
  notice: Notice;
  incident?: string;
  /** The replica that changes the shared state like this sends the notice. */
  from: Partial<BackupState>;
  to: Partial<BackupState>;
}

/** Notifies owners of failed and overdue backups and of drops in keys, once across all backend replicas. */
export class BackupNotifier {
  constructor(
    private readonly options: {
      settings: BackupSettings;
      states: BackupStates;
      notifications: NotificationService;
      owners: Recipients;
      /** How long a problem must last. Absent if notifications are disabled. */
      delayMs?: number;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  async notify(
    record: AppRecord,
    state: BackupState,
    status: BackupStatus,
    timers: NoticeTimers,
  ): Promise<void> {
    const { states, delayMs, clock, logger } = this.options;
    const now = clock.elapsed();
    const isProblem = status.state === 'failed' || status.state === 'overdue';
    timers.problemSince = isProblem ? timers.problemSince ?? now : undefined;
    if (delayMs === undefined || !hasRecipients(this.options.owners, record))
      return;
    if (now < (timers.retry?.at ?? -Infinity)) return;

    const hasChanged =
      isProblem !== (state.notified !== null) &&
      now >= (timers.problemSince ?? -Infinity) + delayMs;
    const next = hasChanged
      ? this.#ofProblem(record, state, status, isProblem)
      : ofDrop(record, state, status);
    const set = setKeyOf(record);
    if (!next || !(await states.update(set, next.to, next.from))) return;
    try {
      const { notice, incident } = next;
      await notifyOwners(this.options, record, notice, 'backup', incident);
      timers.retry = undefined;
    } catch (error) {
      const failures = (timers.retry?.failures ?? 0) + 1;
      timers.retry = { failures, at: now + retryDelayMs(failures) };
      await states.update(set, next.from, next.to);
      if (failures > 1) return;
      const name = stringifyAppRef(record.view.ref);
      const advice = adviceAfter(error);
      logger.warn(
        `Could not notify the owners of ${name} about its backups. ${advice}`,
        toError(error),
      );
    }
  }

  /** One notification when a problem begins, and one when it ends. */
  #ofProblem(
    record: AppRecord,
    state: BackupState,
    status: BackupStatus,
    isProblem: boolean,
  ): Announcement {
    const now = isoTime(this.options.clock);
    return {
      notice: this.#noticeOf(record, state, status),
      incident: isProblem ? now : state.notified_at ?? undefined,
      from: { notified: state.notified, notified_at: state.notified_at },
      to: isProblem
        ? { notified: status.state, notified_at: now }
        : { notified: null, notified_at: null },
    };
  }

  #noticeOf(
    { view, statefulSet }: AppRecord,
    state: BackupState,
    { state: status, lastAt }: BackupStatus,
  ): Pick<Notice, 'title' | 'description' | 'severity'> {
    const name = stringifyAppRef(view.ref);
    const newest = lastAt
      ? `The newest backup was taken at ${lastAt}.`
      : 'This StatefulSet has no backup.';
    if (status === 'failed') {
      const description = `${state.last_error} ${newest}`;
      return {
        title: `Backup of ${name} failed`,
        description,
        severity: 'high',
      };
    }
    if (status === 'overdue') {
      const { parsed } = scheduleOf(this.options.settings, statefulSet) ?? {};
      const cause =
        parsed?.type === 'invalid'
          ? `The backup schedule is invalid. ${parsed.error}`
          : `A backup was due at ${state.backup_due_at}.`;
      return {
        title: `Backup of ${name} is overdue`,
        description: `${cause} ${newest}`,
        severity: 'high',
      };
    }
    return {
      title: `Backup problem of ${name} is resolved`,
      description: newest,
      severity: 'low',
    };
  }
}

function ofDrop(
  { view }: AppRecord,
  { notified_drop: last }: BackupState,
  { missingData }: BackupStatus,
): Announcement | undefined {
  if (missingData?.reason !== 'KeysDropped') return undefined;
  const { since, message, backupId } = missingData;
  if (last !== null && last >= since) return undefined;
  return {
    notice: {
      title: `Keys of ${stringifyAppRef(view.ref)} have dropped sharply`,
      description: `${message} If the deletion was not intended, compare and restore the backup ${backupId}.`,
      severity: 'high',
    },
    incident: `drop:${since}`,
    from: { notified_drop: last },
    to: { notified_drop: since },
  };
}
