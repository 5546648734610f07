import {
  BackupManifest,
  BackupStatus,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import {
  backupStatusOf,
  findMissingData,
  hasOwnData,
} from '@stateful-apps/engine/backups';
import { ScheduleReport } from '@stateful-apps/engine/notifications';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../status/AppStore';
import { InputsSource } from '../../status/sources';
import { BackupStorage } from '../repository/createBackupStorage';
import {
  BackupSettings,
  isActive,
  scheduleOf,
} from '../../protection/settings';
import { BackupState } from '../../protection/scheduler/BackupStates';
import { Reading } from '../../protection/scheduler/BackupStatuses';
import { isOutdated, timingOf } from '../../protection/scheduler/dueTimes';

/** The list also changes without a run: a file is found damaged, or found again after a database loss. */
const RELIST_MS = 60_000;

/** What the store has of an app. */
interface Stored {
  /** Only those that a configured key opens, newest first. */
  backups: BackupManifest[];
  lost?: ScheduleReport['lost'];
  /** Why no backup in the store can be relied on. */
  fault?: string;
}

/** Derives the status of a Consul app's backups. */
export class ConsulStatus {
  readonly #listed = new Map<
    string,
    Stored & { version: string; at: number }
  >();

  constructor(
    private readonly options: {
      settings: BackupSettings;
      storage: BackupStorage;
      inputs: InputsSource;
      clock: Clock;
    },
  ) {}

  /** The status for a caller who may use the `visible` backups. */
  async statusOf(
    record: AppRecord,
    state: BackupState,
    visible: readonly BackupManifest[],
  ): Promise<BackupStatus> {
    const { status } = this.#reportOf(
      record,
      state,
      await this.#stored(record),
    );
    const id = status.missingData?.backupId;
    return visible.some(it => it.id === id) ? status : forAnyViewer(status);
  }

  async read(
    key: string,
    record: AppRecord,
    state: BackupState,
  ): Promise<Reading> {
    const stored = await this.#cached(key, record, state);
    const report = this.#reportOf(record, state, stored);
    const status = forAnyViewer(report.status);
    const schedule = scheduleOf(this.options.settings, record.statefulSet);
    const { dueAt } = report;
    const known = {
      status,
      ...(isActive(schedule) && {
        timing: { ...timingOf(schedule), ...(dueAt && { nextAt: dueAt }) },
      }),
      oldestAt: ownBackups(record, stored.backups).at(-1)?.createdAt,
      ...this.options.storage.storeLocation,
      ...(report.isLost && { lastError: 'its file is gone or unreadable' }),
    };
    return { known, report: { ...report, status } };
  }

  /** Whether the backup that the schedule took last is gone or unreadable. */
  async isOwed(
    key: string,
    record: AppRecord,
    state: BackupState,
  ): Promise<boolean> {
    const schedule = scheduleOf(this.options.settings, record.statefulSet);
    const lacks = ({ backups }: Stored) =>
      isOutdated(
        schedule,
        takenBackups(record, backups)[0]?.createdAt,
        state.backup_due_at,
      );
    // The cached list can be from just before a run has finished.
    return (
      lacks(await this.#cached(key, record, state)) &&
      lacks(await this.#stored(record))
    );
  }

  forget(key: string): void {
    this.#listed.delete(key);
  }

  async #cached(
    key: string,
    record: AppRecord,
    state: BackupState,
  ): Promise<Stored> {
    const version = `${appUidOf(record.statefulSet)} ${state.last_run_id}`;
    const at = this.options.clock.elapsed();
    const listed = this.#listed.get(key);
    if (listed?.version === version && at - listed.at < RELIST_MS)
      return listed;
    const stored = await this.#stored(record);
    this.#listed.set(key, { ...stored, version, at });
    return stored;
  }

  async #stored({ view: { ref }, statefulSet }: AppRecord): Promise<Stored> {
    const { storage } = this.options;
    const uid = appUidOf(statefulSet);
    const all = await storage.repository.listWithRenamed(ref, uid);
    return {
      backups: all.filter(storage.isReadable),
      lost: await storage.lostBackups(ref, uid, all),
      fault: await storage.fault(),
    };
  }

  #reportOf(
    record: AppRecord,
    state: BackupState,
    { backups, lost, fault }: Stored,
  ): ScheduleReport & { isLost: boolean } {
    const { settings, inputs, clock } = this.options;
    const { view, statefulSet } = record;
    const schedule = scheduleOf(settings, statefulSet);
    const lastAt = ownBackups(record, backups)[0]?.createdAt;
    const dueAt = state.backup_due_at ?? undefined;
    const isBehind = isOutdated(schedule, lastAt, state.backup_due_at);
    // The ID of a backup begins with its time.
    const isLost =
      lost !== undefined &&
      lost.id > (takenBackups(record, backups)[0]?.id ?? '');
    const error =
      fault ?? state.last_error ?? (isLost ? lost.message : undefined);
    const status = backupStatusOf({
      lastAt,
      isOutdated: isBehind,
      hasLastRunFailed: error !== undefined,
      dueAt,
      isScheduleInvalid: schedule?.error !== undefined,
      now: clock.now(),
    });
    const raft = inputs.inputsOf(view.ref)?.raft;
    const facts = { statefulSet, raft, now: isoTime(clock) };
    const missingData = findMissingData(facts, backups);
    return {
      status: missingData ? { ...status, missingData } : status,
      ...{
        noun: 'backup',
        invalid: schedule?.error,
        error,
        dueAt,
        lost,
        isLost,
      },
    };
  }
}

/** The backups that were taken of this StatefulSet. */
function takenBackups(
  { statefulSet }: AppRecord,
  backups: readonly BackupManifest[],
): BackupManifest[] {
  return backups.filter(
    ({ setUid, trigger }) =>
      setUid === appUidOf(statefulSet) && trigger !== 'upload',
  );
}

function ownBackups(
  { statefulSet }: AppRecord,
  backups: readonly BackupManifest[],
): BackupManifest[] {
  return backups.filter(it => hasOwnData(it, appUidOf(statefulSet)));
}

/** Omits the ID of an earlier StatefulSet's backup, which can be another owner's. */
function forAnyViewer(status: BackupStatus): BackupStatus {
  if (status.missingData?.reason !== 'Recreated') return status;
  const { backupId: _hidden, ...missingData } = status.missingData;
  return { ...status, missingData };
}
