import { AuthService } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  CustomErrorBase,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  AppRef,
  BackupDiff,
  BackupRun,
  BackupsView,
  BackupView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  formatAppName,
  SERVICE_PREFIX,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  hasOwnData,
  hasSlot,
  marksOfUpload,
  recoveryOffer,
} from '@stateful-apps/engine/backups';
import { callerOf } from '../../auth/callers';
import { Clock, isoTime } from '../../lib/clock';
import { CallOptions } from '../../lib/http';
import { TooManyOpenError } from '../../lib/errors';
import { AppLookup } from '../../status/AppLookup';
import { AppRecord, AppStore } from '../../status/AppStore';
import { InputsSource } from '../../status/sources';
import { diffSnapshots } from '../diffSnapshots';
import { Rehearsals } from '../rehearsal/Rehearsals';
import { BackupStorage } from '../repository/createBackupStorage';
import { BackupRunner } from '../runs/BackupRunner';
import { BackupRuns, toRunView } from '../../protection/scheduler/BackupRuns';
import {
  BackupState,
  BackupStates,
  setKeyOf,
} from '../../protection/scheduler/BackupStates';
import { ConsulStatus } from '../runs/ConsulStatus';
import { LiveSnapshots } from '../runs/LiveSnapshots';
import {
  isOfSet,
  RepairActivity,
  replacesData,
} from '../../protection/scheduler/RepairActivity';
import {
  BackupSettings,
  isActive,
  scheduleOf,
} from '../../protection/settings';
import { BackupAccess } from './BackupAccess';

/** Each of these makes Consul's leader write a whole snapshot. */
const MAX_MANUAL_RUNS = 3;

/** A snapshot file from a user. */
interface Upload {
  bytes: AsyncIterable<Uint8Array>;
  /** The declared size, so that an oversized file is refused before it is read. */
  length: number;
}

class PayloadTooLargeError extends CustomErrorBase {
  name = 'PayloadTooLargeError' as const;
  readonly status = 413;
}

/** The backups API for apps whose backups are enabled. `BackupPermissions` checks that, and the permissions on the app. */
export class BackupService {
  /** The cluster of each running comparison. */
  readonly #diffs: string[] = [];

  constructor(
    private readonly options: {
      settings: BackupSettings;
      store: AppStore;
      apps: AppLookup;
      inputs: InputsSource;
      access: BackupAccess;
      storage: BackupStorage;
      runner: BackupRunner;
      status: ConsulStatus;
      snapshots: LiveSnapshots;
      runs: BackupRuns;
      states: BackupStates;
      repairs: RepairActivity;
      rehearsals: Pick<Rehearsals, 'start' | 'latest'>;
      auth: AuthService;
      clock: Clock;
    },
  ) {}

  async list(
    ref: AppRef,
    { credentials, deleted }: CallOptions & { deleted?: boolean },
  ): Promise<BackupsView> {
    const { settings, store, apps, runs, states } = this.options;
    const { access, storage, rehearsals, status } = this.options;
    const found = store.get(ref);
    // Runs are read first, so that the backup of a succeeded run is listed.
    const attempts = found ? await runs.list(setKeyOf(found)) : [];
    const backups = await access.list(ref, credentials);
    const rehearsed = await rehearsals.latest(ref);
    const listed = {
      items: deleted
        ? await access.listDeleted(ref, credentials)
        : backups.map(it => ({ ...it, rehearsal: rehearsed.get(it.id) })),
      runs: attempts.map(toRunView),
      storeError: storage.storeError,
      warnings: [...(await storage.warnings(ref)), ...settings.warnings],
      denied: {},
    };
    // The backups of a deleted StatefulSet can be downloaded, or restored elsewhere.
    if (!found && backups.length > 0) {
      return { ...listed, status: { state: 'none' } };
    }
    const record = found ?? apps.record(ref);
    const state = await states.get(setKeyOf(record));
    const inputs = this.options.inputs.inputsOf(ref);
    const own = backups.filter(({ isForeign }) => !isForeign);
    return {
      ...listed,
      status: await status.statusOf(record, state, backups),
      schedule: this.#scheduleView(record, state),
      recovery: inputs && recoveryOffer(inputs, record.assessed.verdict, own),
    };
  }

  /** Starts a backup. With `wait`, returns when the run has ended. */
  async create(
    ref: AppRef,
    { wait }: { wait?: boolean },
    call: CallOptions,
  ): Promise<BackupRun> {
    const { apps, repairs, runs, runner } = this.options;
    const set = setKeyOf(apps.record(ref));
    const repair = (await repairs.running()).find(it => isOfSet(it, set));
    if (repair && replacesData(repair)) {
      throw new ConflictError(
        `${formatAppName(ref)} is being rebuilt or restored, so its data can be incomplete. A backup is taken automatically when that is done.`,
      );
    }
    // Pipelines cannot use up the users' runs.
    const isUser = this.options.auth.isPrincipal(call.credentials, 'user');
    const running = (await runs.list(set)).filter(
      ({ state, trigger, createdBy }) =>
        state === 'running' &&
        trigger === 'manual' &&
        !(isUser && createdBy?.startsWith(SERVICE_PREFIX)),
    );
    if (running.length >= MAX_MANUAL_RUNS) {
      throw new TooManyOpenError(
        `${running.length} backups of ${formatAppName(ref)} are already running. Wait until one has finished.`,
      );
    }
    const started = await runner.start(ref, {
      trigger: 'manual',
      createdBy: callerOf(call.credentials),
    });
    return toRunView((wait ? await started.outcome : started).run);
  }

  async getRun(ref: AppRef, id: string): Promise<BackupRun> {
    const { apps, runs } = this.options;
    const run = await runs.find(setKeyOf(apps.record(ref)), id);
    if (run) return toRunView(run);
    throw new NotFoundError(`${formatAppName(ref)} has no backup run ${id}.`);
  }

  async upload(
    ref: AppRef,
    { bytes, length }: Upload,
    call: CallOptions,
  ): Promise<BackupView> {
    const { apps, access, storage, runner } = this.options;
    const record = apps.record(ref);
    if (storage.storeError) throw new ConflictError(storage.storeError);
    if (length > storage.maxBytes) {
      throw new PayloadTooLargeError(
        `The file exceeds ${storage.maxBytes / 2 ** 20} MiB. Raise statefulApps.backups.maxSnapshotMiB.`,
      );
    }
    const backup = await storage.repository.save(
      {
        app: ref,
        setUid: appUidOf(record.statefulSet),
        owners: await access.ownersOf(record),
        trigger: 'upload',
        createdBy: callerOf(call.credentials),
        consul: {},
        marksOf: clusterId =>
          marksOfUpload(clusterId, this.options.inputs.inputsOf(ref)?.raft),
      },
      bytes,
      { signal: call.signal },
    );
    await runner.prune(ref);
    return backup;
  }

  /** A backup, with its decrypted snapshot. */
  async download(ref: AppRef, id: string, call: CallOptions) {
    const { access, storage } = this.options;
    const backup = await access.resolve(ref, id, call.credentials);
    return { backup, bytes: storage.repository.read(backup, call) };
  }

  async diff(
    ref: AppRef,
    id: string,
    options: { prefix?: string; keys?: string[]; values?: boolean },
    call: CallOptions,
  ): Promise<BackupDiff> {
    const { access, storage, snapshots, clock } = this.options;
    const backup = await access.resolve(ref, id, call.credentials);
    if (!hasSlot(ref.cluster, this.#diffs)) {
      throw new TooManyOpenError(
        `${this.#diffs.length} comparisons are already running. Try again when one has finished.`,
      );
    }
    let asOf = isoTime(clock);
    const sources = {
      backup: () => storage.repository.read(backup, call),
      live: () => {
        asOf = isoTime(clock);
        return snapshots.read(ref, call);
      },
    };
    this.#diffs.push(ref.cluster);
    try {
      const diff = await diffSnapshots(sources, options);
      return { backupId: id, asOf, ...diff };
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      throw new ServiceUnavailableError(
        `The live keys cannot be read. ${error.message}`,
      );
    } finally {
      this.#diffs.splice(this.#diffs.indexOf(ref.cluster), 1);
    }
  }

  /** @param id - Default: the newest backup with the app's data. */
  async rehearse(
    ref: AppRef,
    id: string | undefined,
    call: CallOptions,
  ): Promise<Rehearsal> {
    const { access, rehearsals } = this.options;
    const backup = id
      ? await access.resolve(ref, id, call.credentials)
      : await this.#newest(ref, call);
    return rehearsals.start(ref, backup, callerOf(call.credentials));
  }

  async #newest(ref: AppRef, { credentials }: CallOptions) {
    const { access, apps } = this.options;
    const setUid = appUidOf(apps.record(ref).statefulSet);
    const backups = await access.list(ref, credentials);
    const backup = backups.find(it => hasOwnData(it, setUid));
    if (backup) return backup;
    throw new ConflictError(
      `${formatAppName(ref)} has no backup of its data to test. Take a backup, or name one.`,
    );
  }

  #scheduleView(
    record: AppRecord,
    state: BackupState,
  ): BackupsView['schedule'] {
    const schedule = scheduleOf(this.options.settings, record.statefulSet);
    if (!schedule) return undefined;
    const { text, source } = schedule;
    if (schedule.error) return { text, source, error: schedule.error };
    const isRunning = isActive(schedule) && !this.options.storage.storeError;
    const dueAt = isRunning ? state.backup_due_at : null;
    // Only the scheduler knows when it retries a failed run.
    const retryAt =
      dueAt && state.last_error && record.view.protection?.schedule?.nextAt;
    return { text, source, nextAt: retryAt || dueAt || undefined };
  }
}
