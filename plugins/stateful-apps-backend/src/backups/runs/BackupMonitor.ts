import {
  AppRef,
  BackupManifest,
  BackupStatus,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  backupStatusOf,
  findMissingData,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../state/AppStore';
import { InputsSource } from '../../state/sources';
import { BackupSettings, scheduleOf } from '../settings';
import { BackupRepository } from '../types';
import { BackupNotifier, NoticeTimers } from './BackupNotifier';
import { BackupState } from './BackupStates';
import { BackupStatuses } from './BackupStatuses';

/** The list also changes without a run: a file is found damaged, or found again after a database loss. */
const RELIST_MS = 60_000;

interface Watched extends NoticeTimers {
  ref: AppRef;
  listed?: { runId: string | null; at: number; backups: BackupManifest[] };
}

/** Keeps each app's backup status current, and passes it to the notifier. */
export class BackupMonitor {
  readonly #watched = new Map<string, Watched>();
  readonly #sending = new Set<Promise<void>>();

  constructor(
    private readonly options: {
      settings: BackupSettings;
      statuses: BackupStatuses;
      repository: BackupRepository;
      storeError?: string;
      /** Whether one alert to the administrators stands for those of all apps. */
      isAlerted: () => boolean;
      inputs: InputsSource;
      notifier: BackupNotifier;
      clock: Clock;
    },
  ) {}

  /** The status for a caller who may use the `visible` backups. */
  async statusOf(
    record: AppRecord,
    state: BackupState,
    visible: readonly BackupManifest[],
  ): Promise<BackupStatus> {
    const all = await this.options.repository.listWithRenamed(
      record.view.ref,
      appUidOf(record.statefulSet),
    );
    const status = this.#statusOf(record, state, all);
    const id = status.missingData?.backupId;
    return visible.some(it => it.id === id) ? status : forAnyViewer(status);
  }

  async observe(record: AppRecord, state: BackupState): Promise<void> {
    const { repository, storeError, statuses, notifier, clock } = this.options;
    const { ref } = record.view;
    const uid = appUidOf(record.statefulSet);
    const watched = this.#watched.get(keyOf(record)) ?? { ref };
    this.#watched.set(keyOf(record), watched);
    const now = clock.elapsed();
    if (
      watched.listed?.runId !== state.last_run_id ||
      now - watched.listed.at >= RELIST_MS
    ) {
      const backups = await repository.listWithRenamed(ref, uid);
      watched.listed = { runId: state.last_run_id, at: now, backups };
    }
    const { backups } = watched.listed;
    const status = forAnyViewer(this.#statusOf(record, state, backups));
    const oldestAt = ownBackups(record, backups).at(-1)?.createdAt;
    statuses.set(ref, uid, { status, oldestAt }, now);
    if (this.options.isAlerted()) return;
    const cause = { last_error: storeError ?? state.last_error };
    // A slow catalog must not delay the next app's backup.
    const sending = notifier.notify(
      record,
      { ...state, ...cause },
      status,
      watched,
    );
    this.#sending.add(sending);
    void sending.then(() => this.#sending.delete(sending));
  }

  /** Waits for the notifications that are being sent, which are already recorded as sent. */
  async stop(): Promise<void> {
    await Promise.all(this.#sending);
  }

  /** Forgets every app but these. */
  retain(records: readonly AppRecord[]): void {
    const keys = new Set(records.map(keyOf));
    const names = new Set(records.map(it => stringifyAppRef(it.view.ref)));
    for (const [key, { ref }] of this.#watched) {
      if (keys.has(key)) continue;
      this.#watched.delete(key);
      if (!names.has(stringifyAppRef(ref))) this.options.statuses.forget(ref);
    }
  }

  #statusOf(
    record: AppRecord,
    state: BackupState,
    backups: readonly BackupManifest[],
  ): BackupStatus {
    const { settings, storeError, inputs, clock } = this.options;
    const { view, statefulSet } = record;
    const status = backupStatusOf({
      lastAt: ownBackups(record, backups)[0]?.createdAt,
      hasLastRunFailed: storeError !== undefined || state.last_error !== null,
      dueAt: state.backup_due_at ?? undefined,
      isScheduleInvalid:
        scheduleOf(settings, statefulSet)?.parsed.type === 'invalid',
      now: clock.now(),
    });
    const raft = inputs.inputsOf(view.ref)?.raft;
    const facts = { statefulSet, raft, now: isoTime(clock) };
    const missingData = findMissingData(facts, backups);
    return missingData ? { ...status, missingData } : status;
  }
}

/** A renamed or copied cluster has the same UIDs. */
function keyOf({ view, statefulSet }: AppRecord): string {
  return `${view.ref.cluster} ${appUidOf(statefulSet)}`;
}

/** Uploads, and backups of an emptied cluster or an earlier StatefulSet, do not protect the app's data. */
function ownBackups(
  { statefulSet }: AppRecord,
  backups: readonly BackupManifest[],
): BackupManifest[] {
  return backups.filter(
    ({ setUid, trigger, isDuringLoss }) =>
      setUid === appUidOf(statefulSet) && trigger !== 'upload' && !isDuringLoss,
  );
}

/** Omits the ID of an earlier StatefulSet's backup, which can be another owner's. */
function forAnyViewer(status: BackupStatus): BackupStatus {
  if (status.missingData?.reason !== 'Recreated') return status;
  const { backupId: _hidden, ...missingData } = status.missingData;
  return { ...status, missingData };
}
