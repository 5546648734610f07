import { toError } from '@backstage/errors';
import { BackupStatus } from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import { Notice } from '@stateful-apps/engine/notifications';
import { Clock, isoTime } from '../../lib/clock';
import {
  Delivery,
  parseDelivery,
  RECHECK_MS,
  withDelivery,
} from '../../notifications/delivery';
import { adviceAfter, retryDelayMs } from '../../notifications/failures';
import {
  Announcement,
  hasRecipients,
  notifyOwners,
  Sender,
} from '../../notifications/notifyOwners';
import { AppRecord } from '../../status/AppStore';
import { Schedule } from '../settings';
import { BackupState, BackupStates, setKeyOf } from './BackupStates';

/** What one backend replica remembers about the notifications of one StatefulSet. */
export interface NoticeTimers {
  /** Since when the status has been `failed` or `overdue`. */
  problemSince?: number;
  /** Failed attempts in a row, and when the next one is due. */
  retry?: { failures: number; at: number };
  /** When the recipients of a pending alert are next resolved. */
  recheckAt?: number;
  isBusy?: boolean;
}

/** A status, and what its notification says about it. */
export interface Alert {
  status: BackupStatus;
  /** Default: `backup`. */
  noun?: 'backup' | 'snapshot';
  schedule?: Schedule;
  /** Why the last run failed. */
  error?: string;
  dueAt?: string;
}

interface BackupAnnouncement extends Omit<Announcement, 'topic' | 'swap'> {
  /** The shared state as it was read. */
  before: Partial<BackupState>;
  after(delivery: Delivery): Partial<BackupState>;
}

/** Notifies owners of failed and overdue backups and snapshots, and of drops in keys, once across all backend replicas. */
export class BackupNotifier {
  constructor(
    private readonly options: Sender & {
      states: BackupStates;
      /** How long a problem must last. Absent if notifications are disabled. */
      delayMs?: number;
      clock: Clock;
    },
  ) {}

  /** Never rejects. */
  async notify(
    record: AppRecord,
    state: BackupState,
    alert: Alert,
    timers: NoticeTimers,
  ): Promise<void> {
    const { status } = alert;
    const { owners, delayMs, clock, logger } = this.options;
    const now = clock.elapsed();
    const isProblem = status.state === 'failed' || status.state === 'overdue';
    timers.problemSince = isProblem ? (timers.problemSince ?? now) : undefined;
    // A recovery is also due to former recipients.
    const isRecovery = !isProblem && state.notified !== null;
    if (delayMs === undefined) return;
    if (!isRecovery && !hasRecipients(owners, record)) return;
    if (timers.isBusy || now < (timers.retry?.at ?? -Infinity)) return;

    const hasLasted = now >= (timers.problemSince ?? -Infinity) + delayMs;
    const mayRecheck = now >= (timers.recheckAt ?? -Infinity);
    const due = [
      hasLasted ? this.#ofProblem(record, state, alert, isProblem) : undefined,
      ofDrop(record, state, status),
    ].flatMap(it => (it && (!it.pending || mayRecheck) ? it : []));
    if (due.length === 0) return;
    timers.isBusy = true;
    timers.recheckAt = now + RECHECK_MS;
    try {
      for (const announcement of due) await this.#send(record, announcement);
      timers.retry = undefined;
    } catch (error) {
      const failures = (timers.retry?.failures ?? 0) + 1;
      timers.retry = { failures, at: now + retryDelayMs(failures) };
      if (failures > 1) return;
      const name = formatAppName(record.view.ref);
      const advice = adviceAfter(error);
      logger.warn(
        `Could not notify the owners of ${name} about its backups. ${advice}`,
        toError(error),
      );
    } finally {
      timers.isBusy = false;
    }
  }

  #send(
    record: AppRecord,
    { before, after, ...announcement }: BackupAnnouncement,
  ): Promise<void> {
    const stored = (delivery: Delivery | undefined) =>
      !delivery || delivery === announcement.pending ? before : after(delivery);
    return notifyOwners(this.options, record, {
      ...announcement,
      topic: 'backup',
      swap: (from, to) =>
        this.options.states.update(setKeyOf(record), stored(to), stored(from)),
    });
  }

  /** One notification when a problem begins, and one when it ends. */
  #ofProblem(
    record: AppRecord,
    state: BackupState,
    alert: Alert,
    isProblem: boolean,
  ): BackupAnnouncement | undefined {
    const { told, pending } = parseDelivery(state.notified);
    if (isProblem ? told && !pending : !told) return undefined;
    const notice = noticeOf(record, alert);
    const before = { notified: state.notified, notified_at: state.notified_at };
    const incident = told
      ? (state.notified_at ?? undefined)
      : isoTime(this.options.clock);
    if (!isProblem) {
      const after = () => ({ notified: null, notified_at: null });
      return { notice, incident, before, after, isRecovery: true };
    }
    return {
      notice,
      incident,
      pending,
      before,
      after: delivery => ({
        notified: withDelivery(alert.status.state, delivery),
        notified_at: incident ?? null,
      }),
    };
  }
}

function noticeOf(
  { view }: AppRecord,
  { status, noun = 'backup', schedule, error, dueAt }: Alert,
): Pick<Notice, 'title' | 'description' | 'severity'> {
  const name = formatAppName(view.ref);
  const subject = noun === 'backup' ? 'Backup' : 'Snapshot';
  const kind = noun === 'backup' ? noun : 'complete scheduled set';
  const newest = status.lastAt
    ? `The newest ${kind} was taken at ${status.lastAt}.`
    : `This StatefulSet has no ${kind}.`;
  if (status.state === 'failed') {
    return {
      title: `${subject} of ${name} failed`,
      description: `${error} ${newest}`,
      severity: 'high',
    };
  }
  if (status.state === 'overdue') {
    const cause =
      schedule?.parsed.type === 'invalid'
        ? `The ${noun} schedule is invalid. ${schedule.parsed.error}`
        : `A ${noun} was due at ${dueAt}.`;
    return {
      title: `${subject} of ${name} is overdue`,
      description: `${cause} ${newest}`,
      severity: 'high',
    };
  }
  const isOff = noun === 'snapshot' && !schedule;
  return {
    title: `${subject} problem of ${name} is resolved`,
    description: isOff ? 'No schedule takes snapshots of it now.' : newest,
    severity: 'low',
  };
}

function ofDrop(
  { view }: AppRecord,
  { notified_drop: last }: BackupState,
  { missingData }: BackupStatus,
): BackupAnnouncement | undefined {
  if (missingData?.reason !== 'KeysDropped') return undefined;
  const { since, message, backupId } = missingData;
  const { told = '', pending } = parseDelivery(last);
  if (told > since || (told === since && !pending)) return undefined;
  return {
    notice: {
      title: `Keys of ${formatAppName(view.ref)} have dropped sharply`,
      description: `${message} If the deletion was not intended, compare and restore the backup ${backupId}.`,
      severity: 'high',
    },
    incident: `drop:${since}`,
    pending: told === since ? pending : undefined,
    before: { notified_drop: last },
    after: delivery => ({ notified_drop: withDelivery(since, delivery) }),
  };
}
