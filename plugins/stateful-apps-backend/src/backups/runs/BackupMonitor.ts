import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import {
  AppRef,
  BackupManifest,
  BackupStatus,
  backupStatusOf,
  Notice,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../../lib/clock';
import { notifyOwners, Recipients } from '../../notifications/notifyOwners';
import { AppRecord } from '../../state/AppStore';
import { BackupSettings, scheduleOf } from '../settings';
import { BackupRepository } from '../types';
import { BackupState, BackupStates, setKeyOf } from './BackupStates';
import { BackupStatuses } from './BackupStatuses';

/** The list also changes without a run: a file is found damaged, or found again after a database loss. */
const RELIST_MS = 60_000;
const RESEND_MS = 10 * 60_000;

interface Watched {
  ref: AppRef;
  listed?: { runId: string | null; at: number; times: BackupTimes };
  /** Since when the status has been `failed` or `overdue`. */
  problemSince?: number;
  /** No notification is attempted before this time. */
  quietUntil?: number;
}

interface BackupTimes {
  lastAt?: string;
  oldestAt?: string;
}

/** Keeps each app's backup status current, and notifies owners of failed and overdue backups. */
export class BackupMonitor {
  /** By StatefulSet UID. */
  readonly #watched = new Map<string, Watched>();

  constructor(
    private readonly options: {
      settings: BackupSettings;
      statuses: BackupStatuses;
      states: BackupStates;
      repository: BackupRepository;
      notifications: NotificationService;
      owners: Recipients;
      /** How long a problem must last. Absent if notifications are disabled. */
      delayMs?: number;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** The status for a state and the app's backups, newest first. */
  statusOf(
    record: AppRecord,
    state: BackupState,
    backups: readonly BackupManifest[],
  ): BackupStatus {
    return this.#statusOf(record, state, timesOf(record, backups));
  }

  async observe(record: AppRecord, state: BackupState): Promise<void> {
    const { repository, statuses, clock } = this.options;
    const { ref } = record.view;
    const { uid } = record.statefulSet;
    const watched = this.#watched.get(uid) ?? { ref };
    this.#watched.set(uid, watched);
    const now = clock.elapsed();
    if (
      watched.listed?.runId !== state.last_run_id ||
      now - watched.listed.at >= RELIST_MS
    ) {
      const times = timesOf(record, await repository.list(ref));
      watched.listed = { runId: state.last_run_id, at: now, times };
    }
    const { times } = watched.listed;
    const status = this.#statusOf(record, state, times);
    statuses.set(ref, uid, { status, oldestAt: times.oldestAt }, now);
    await this.#notify(record, state, status, watched);
  }

  /** Forgets every app but these. */
  retain(records: readonly AppRecord[]): void {
    const uids = new Set(records.map(it => it.statefulSet.uid));
    const names = new Set(records.map(it => stringifyAppRef(it.view.ref)));
    for (const [uid, { ref }] of this.#watched) {
      if (uids.has(uid)) continue;
      this.#watched.delete(uid);
      if (!names.has(stringifyAppRef(ref))) this.options.statuses.forget(ref);
    }
  }

  #statusOf(
    { statefulSet }: AppRecord,
    state: BackupState,
    { lastAt }: BackupTimes,
  ): BackupStatus {
    const { settings, clock } = this.options;
    return backupStatusOf({
      lastAt,
      hasLastRunFailed: state.last_error !== null,
      dueAt: state.backup_due_at ?? undefined,
      isScheduleInvalid:
        scheduleOf(settings, statefulSet)?.parsed.type === 'invalid',
      now: clock.now(),
    });
  }

  /** Sends one notification when a problem begins and one when it ends, across all replicas. */
  async #notify(
    record: AppRecord,
    state: BackupState,
    status: BackupStatus,
    watched: Watched,
  ): Promise<void> {
    const { states, delayMs, clock, logger } = this.options;
    const now = clock.elapsed();
    const isProblem = status.state === 'failed' || status.state === 'overdue';
    watched.problemSince = isProblem ? watched.problemSince ?? now : undefined;
    const { view } = record;
    if (delayMs === undefined || view.entityRefs.length === 0) return;
    if (isProblem === (state.notified !== null)) return;
    if (now < (watched.problemSince ?? -Infinity) + delayMs) return;
    if (now < (watched.quietUntil ?? -Infinity)) return;

    const set = setKeyOf(record);
    const from = { notified: state.notified };
    const to = { notified: isProblem ? status.state : null };
    if (!(await states.update(set, to, from))) return;
    try {
      const notice = this.#noticeOf(record, state, status);
      await notifyOwners(this.options, record, notice, 'backup');
    } catch (error) {
      watched.quietUntil = now + RESEND_MS;
      await states.update(set, from, to);
      logger.warn(
        `Could not notify the owners of ${stringifyAppRef(
          view.ref,
        )} about its backups. Install @backstage/plugin-notifications-backend, or set statefulApps.notifications.enabled to false.`,
        toError(error),
      );
    }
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

/** Uploads and backups of earlier StatefulSets do not protect the present data. */
function timesOf(
  { statefulSet }: AppRecord,
  backups: readonly BackupManifest[],
): BackupTimes {
  const own = backups.filter(
    ({ setUid, trigger }) => setUid === statefulSet.uid && trigger !== 'upload',
  );
  return { lastAt: own[0]?.createdAt, oldestAt: own.at(-1)?.createdAt };
}
