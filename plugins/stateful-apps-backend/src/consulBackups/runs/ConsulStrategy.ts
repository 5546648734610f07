import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  BackupTrigger,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { hasOwnData, survivingServers } from '@stateful-apps/engine/backups';
import { isInOutage } from '@stateful-apps/engine/notifications';
import { planRehearsal } from '@stateful-apps/engine/restoreTests';
import { Clock, isoTime } from '../../lib/clock';
import { TestTable } from '../../protection/restoreTests/TestTable';
import { AppRecord } from '../../status/AppStore';
import { InputsSource } from '../../status/sources';
import { Rehearsals } from '../rehearsal/Rehearsals';
import {
  BackupSettings,
  scheduleOf,
  whyDisabled,
} from '../../protection/settings';
import { BackupRepository } from '../types';
import { BackupRunner } from './BackupRunner';
import { StoredRun } from '../../protection/scheduler/BackupRuns';
import {
  BackupStrategy,
  Turn,
} from '../../protection/scheduler/BackupScheduler';
import {
  BackupState,
  BackupStates,
  setKeyOf,
} from '../../protection/scheduler/BackupStates';
import { Reading } from '../../protection/scheduler/BackupStatuses';
import { ConsulStatus } from './ConsulStatus';
import { dueAfter, syncDueTime } from '../../protection/scheduler/dueTimes';
import {
  isOfSet,
  RepairActivity,
  RepairSummary,
} from '../../protection/scheduler/RepairActivity';

/** A backup that fails after a repair is retried for this long. */
const AFTER_REPAIR_MS = 3_600_000;
/** A new cluster gets this long to elect a leader before its first backup can fail. */
const FORMING_MS = 10 * 60_000;

/** Starts the automatic backups and rehearsals of Consul. */
export class ConsulStrategy implements BackupStrategy {
  /** The outage that each app was last seen in. */
  readonly #outages = new Map<string, string | undefined>();
  #repaired: RepairSummary[] = [];

  constructor(
    private readonly options: {
      settings: BackupSettings;
      inputs: InputsSource;
      runner: BackupRunner;
      status: ConsulStatus;
      states: BackupStates;
      repairs: RepairActivity;
      repository: BackupRepository;
      storeError?: string;
      rehearsals: Rehearsals;
      testTable: Pick<TestTable, 'isFull'>;
      auditor: AuditorService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  covers({ view, statefulSet }: AppRecord): boolean {
    return !whyDisabled(this.options.settings, view.ref, statefulSet);
  }

  /** A new app or a new outage. */
  isUrgent(key: string, record: AppRecord): boolean {
    const outage = this.#outageOf(record);
    const isNew = outage !== undefined && outage !== this.#outages.get(key);
    this.#outages.set(key, outage);
    return isNew || !record.view.backup;
  }

  forget(key: string): void {
    this.#outages.delete(key);
    this.options.status.forget(key);
  }

  async prepare(abandoned: StoredRun[]): Promise<void> {
    const { rehearsals, runner, repairs, clock } = this.options;
    // Deleting a leftover pod can take long, and must not delay a backup.
    void rehearsals.sweep();
    for (const run of abandoned) await runner.retryAbandoned(run);
    const since = new Date(clock.now() - AFTER_REPAIR_MS).toISOString();
    // A backup after each run of a pipeline would displace the users' backups.
    this.#repaired = await repairs.doneByUsersSince(since);
  }

  async poll(turn: Turn): Promise<BackupState> {
    const { settings, storeError, states, repository, runner, clock } =
      this.options;
    const { record } = turn;
    if (storeError) return turn.state;
    const { ref } = record.view;
    const set = setKeyOf(record);
    const schedule = scheduleOf(settings, record.statefulSet);
    const isRunning = record.statefulSet.replicas > 0;
    const state = await syncDueTime(this.options, set, turn.state, {
      schedule: isRunning ? schedule : undefined,
      newestAt: async () =>
        (await repository.list(ref)).find(
          it => it.setUid === set.setUid && it.trigger !== 'upload',
        )?.createdAt,
    });
    if (!isRunning || this.#waitsForRepair(turn)) return state;

    const attempt = (trigger: BackupTrigger, occasion: string) =>
      turn.attempt(trigger, occasion, claim =>
        runner.attempt(ref, { trigger }, claim),
      );
    const outage = this.#outageOf(record);
    if (outage) await attempt('quorum-lost', outage);
    // Any other backup needs a leader.
    if (isInOutage(record.assessed) && this.#lacksLeader(record)) return state;
    const occasion = this.#repairOccasion(turn);
    if (occasion) await attempt('after-repair', occasion);
    // A test that cannot start must not cost the app its backup.
    if (!turn.repair)
      await this.#test(record, it => attempt('schedule', it)).catch(error =>
        this.options.logger.warn(
          `Could not start the restore test of ${stringifyAppRef(ref)}.`,
          toError(error),
        ),
      );

    const dueAt = state.backup_due_at;
    if (!schedule || !dueAt) return state;
    const now = isoTime(clock);
    if (dueAt > now) {
      if (!(await this.options.status.isOwed(turn.key, record, state)))
        return state;
      await states.update(
        set,
        { backup_due_at: now },
        { backup_due_at: dueAt },
      );
      return states.get(set);
    }
    const isFirst = state.last_run_id === null;
    const hasWaited = clock.now() - Date.parse(dueAt) > FORMING_MS;
    if (isFirst && !hasWaited && this.#lacksLeader(record)) return state;
    const last = await attempt('schedule', `due:${dueAt}`);
    if (last?.state !== 'succeeded') return state;
    const next = dueAfter(schedule, dueAt, last.startedAt);
    await states.update(set, { backup_due_at: next }, { backup_due_at: dueAt });
    return states.get(set);
  }

  read({ key, record }: Turn, state: BackupState): Promise<Reading> {
    return this.options.status.read(key, record, state);
  }

  /**
   * During a repair the cluster can be empty, so the backup follows the repair.
   * But servers that have yet to start can take hours, and the data may have one copy.
   */
  #waitsForRepair({ repair, record }: Turn): boolean {
    if (!repair) return false;
    if (!repair.dataBackAt || this.#lacksLeader(record)) return true;
    const { pods = [] } = this.options.inputs.inputsOf(record.view.ref) ?? {};
    const started = pods.filter(it => it.phase === 'Running');
    return started.length >= record.statefulSet.replicas;
  }

  #repairOccasion({ repair, record }: Turn): string | undefined {
    if (repair) return `data-back:${repair.id}`;
    const done = this.#repaired.find(it => isOfSet(it, setKeyOf(record)));
    return done && `repair:${done.id}`;
  }

  #lacksLeader({ view }: AppRecord): boolean {
    const inputs = this.options.inputs.inputsOf(view.ref);
    if (!inputs || inputs.probingOff) return false;
    return ![...inputs.probes.values()].some(
      probe => probe.kind === 'consul' && probe.leader,
    );
  }

  /**
   * Names an outage by the last Raft term and configuration. Neither changes
   * without a leader, so all replicas agree on the name, also after a restart.
   */
  #outageOf(record: AppRecord): string | undefined {
    const { reason, state } = record.assessed.verdict;
    const isLost =
      reason === 'QuorumLost' ||
      (reason === 'QuorumAway' && state === 'needs-person');
    if (!isLost) return undefined;
    const inputs = this.options.inputs.inputsOf(record.view.ref);
    const [best] = inputs ? survivingServers(inputs) : [];
    if (!inputs || !best) return undefined;
    const { highest = best, servers = [best] } = inputs.raft ?? {};
    const [firstId] = servers.map(({ nodeId }) => nodeId).sort();
    return `outage:${highest.lastTerm}:${firstId.slice(0, 64)}`;
  }

  /** Starts the test that is due, or the backup that a failed test waits for. */
  async #test(
    { view, statefulSet }: AppRecord,
    takeBackup: (occasion: string) => Promise<unknown>,
  ): Promise<void> {
    const { repository, rehearsals, testTable, auditor, clock } = this.options;
    const { ref, protection } = view;
    const { state, nextAt, running } = protection?.test ?? {};
    const isDue = nextAt !== undefined && nextAt <= isoTime(clock);
    if (running || (!isDue && state !== 'failed')) return;
    const inputs = this.options.inputs.inputsOf(ref);
    if (!inputs) return;
    const { next, needsBackupAfter } = planRehearsal(inputs);
    if (needsBackupAfter) await takeBackup(`retest:${needsBackupAfter}`);
    if (!next || next.at > clock.now() || testTable.isFull(ref.cluster)) return;
    const setUid = appUidOf(statefulSet);
    const backup = (await repository.listWithRenamed(ref, setUid)).find(
      it =>
        hasOwnData(it, setUid) &&
        it.createdAt === inputs.backups?.status?.lastAt,
    );
    const started =
      backup &&
      (await rehearsals.startUnattended(ref, backup, { ...next, inputs }));
    if (!started) return;
    const event = await auditor.createEvent({
      eventId: 'app-backup',
      severityLevel: 'high',
      meta: {
        actionType: 'rehearse',
        app: { ...ref },
        backup: backup.id,
        trigger: next.isRetest ? 'retest' : 'schedule',
      },
    });
    await event.success({ meta: { rehearsal: started.id } });
  }
}
