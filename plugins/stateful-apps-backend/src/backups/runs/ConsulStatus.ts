import {
  BackupManifest,
  BackupStatus,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { backupStatusOf, findMissingData } from '@stateful-apps/engine/backups';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../status/AppStore';
import { InputsSource } from '../../status/sources';
import { BackupSettings, scheduleOf } from '../settings';
import { BackupRepository } from '../types';
import { Reading } from './BackupMonitor';
import { BackupState } from './BackupStates';

/** The list also changes without a run: a file is found damaged, or found again after a database loss. */
const RELIST_MS = 60_000;

/** Derives the status of a Consul app's backups. */
export class ConsulStatus {
  readonly #listed = new Map<
    string,
    { version: string; at: number; backups: BackupManifest[] }
  >();

  constructor(
    private readonly options: {
      settings: BackupSettings;
      repository: BackupRepository;
      storeError?: string;
      /** Whether one alert to the administrators stands for those of all apps. */
      isAlerted: () => boolean;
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
    const all = await this.options.repository.listWithRenamed(
      record.view.ref,
      appUidOf(record.statefulSet),
    );
    const status = this.#statusOf(record, state, all);
    const id = status.missingData?.backupId;
    return visible.some(it => it.id === id) ? status : forAnyViewer(status);
  }

  async read(
    key: string,
    record: AppRecord,
    state: BackupState,
  ): Promise<Reading> {
    const { settings, repository, storeError, clock } = this.options;
    const uid = appUidOf(record.statefulSet);
    const version = `${uid} ${state.last_run_id}`;
    const at = clock.elapsed();
    let listed = this.#listed.get(key);
    if (listed?.version !== version || at - listed.at >= RELIST_MS) {
      const backups = await repository.listWithRenamed(record.view.ref, uid);
      listed = { version, at, backups };
      this.#listed.set(key, listed);
    }
    const status = forAnyViewer(this.#statusOf(record, state, listed.backups));
    const oldestAt = ownBackups(record, listed.backups).at(-1)?.createdAt;
    const known = { status, oldestAt };
    if (this.options.isAlerted()) return { known };
    const alert = {
      status,
      schedule: scheduleOf(settings, record.statefulSet),
      error: storeError ?? state.last_error ?? undefined,
      dueAt: state.backup_due_at ?? undefined,
    };
    return { known, alert };
  }

  forget(key: string): void {
    this.#listed.delete(key);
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
