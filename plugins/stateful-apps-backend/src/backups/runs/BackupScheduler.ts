import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  BackupTrigger,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  nextBackupAttempt,
  survivingServers,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, isoTime } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import { AppRecord, AppStore } from '../../state/AppStore';
import { InputsSource } from '../../state/sources';
import { Rehearsals } from '../rehearsal/Rehearsals';
import {
  BackupSettings,
  isActive,
  nextDueAt,
  Schedule,
  scheduleOf,
  whyDisabled,
} from '../settings';
import { BackupRepository } from '../types';
import { noteAmbiguity } from './ambiguousSchedule';
import { BackupMonitor } from './BackupMonitor';
import { BackupRunner } from './BackupRunner';
import { BackupRuns, StoredRun } from './BackupRuns';
import { BackupSlots } from './BackupSlots';
import { BackupState, BackupStates, setKeyOf } from './BackupStates';
import { isOfSet, RepairActivity, RepairSummary } from './RepairActivity';

const TICK_MS = 5_000;
/** A backup that fails after a repair is retried for this long. */
const AFTER_REPAIR_MS = 3_600_000;
/** A new cluster gets this long to elect a leader before its first backup can fail. */
const FORMING_MS = 10 * 60_000;

interface Repairs {
  running: RepairSummary[];
  done: RepairSummary[];
}

/**
 * Starts automatic backups and rehearsals. Every backend replica runs the same
 * tick, and the database decides which replica gets each run.
 */
export class BackupScheduler {
  readonly #outage: OutageLog;
  /** The outage that each app was last seen in. */
  readonly #outages = new Map<string, string>();
  /** When each app last got a slot, by `Clock.elapsed`. */
  readonly #servedAt = new Map<string, number>();
  #ticking?: Promise<void>;
  #isWanted = false;
  #isStopped = false;
  #cancel = () => {};
  #unsubscribe = () => {};

  constructor(
    private readonly options: {
      settings: BackupSettings;
      store: AppStore;
      inputs: InputsSource;
      runner: BackupRunner;
      monitor: BackupMonitor;
      slots: BackupSlots;
      runs: BackupRuns;
      states: BackupStates;
      repairs: RepairActivity;
      repository: BackupRepository;
      storeError?: string;
      rehearsals: Rehearsals;
      auditor: AuditorService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#outage = new OutageLog('Backup schedules', options.logger);
  }

  start(): void {
    this.#unsubscribe = this.options.store.subscribe(change => {
      const key = stringifyAppRef(change.ref);
      const record = change.type === 'changed' ? change.record : undefined;
      if (!record) this.#servedAt.delete(key);
      const outage = record && this.#outageOf(record);
      const isNewOutage = outage && outage !== this.#outages.get(key);
      if (outage) this.#outages.set(key, outage);
      else this.#outages.delete(key);
      const isNewApp = record && !record.view.backup && this.#covers(record);
      if (isNewOutage || isNewApp) this.wake();
    });
    this.wake();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    this.#unsubscribe();
    await this.#ticking;
    await this.options.monitor.stop();
  }

  /** Runs a tick now, or right after the current one. */
  wake(): void {
    if (this.#isStopped) return;
    this.#isWanted = true;
    this.#ticking ??= this.#tickWhileWanted();
  }

  async #tickWhileWanted(): Promise<void> {
    this.#cancel();
    while (this.#isWanted && !this.#isStopped) {
      this.#isWanted = false;
      try {
        await this.#tick();
        this.#outage.succeeded();
      } catch (error) {
        this.#outage.failed(error);
      }
    }
    this.#ticking = undefined;
    if (this.#isStopped) return;
    this.#cancel = this.options.clock.after(TICK_MS, () => this.wake());
  }

  async #tick(): Promise<void> {
    const { store, states, repairs, runner, monitor, clock } = this.options;
    // Deleting a leftover pod can take long, and must not delay a backup.
    void this.options.rehearsals.sweep();
    await runner.failAbandoned();
    const stateOf = await states.all();
    const since = new Date(clock.now() - AFTER_REPAIR_MS).toISOString();
    const activity = {
      running: await repairs.running(),
      // A backup after each run of a pipeline would displace the users' backups.
      done: await repairs.doneByUsersSince(since),
    };
    // Apps take turns, or the retries of a few could hold the slots indefinitely.
    const servedAt = ({ view }: AppRecord) =>
      this.#servedAt.get(stringifyAppRef(view.ref)) ?? -1;
    const records = [...store.records()]
      .filter(it => this.#covers(it))
      .sort((a, b) => servedAt(a) - servedAt(b));
    // One app's failure must not cost the others their backups.
    const errors: unknown[] = [];
    for (const record of records) {
      if (this.#isStopped) return;
      try {
        const state = stateOf(setKeyOf(record));
        await monitor.observe(
          record,
          await this.#poll(record, state, activity),
        );
      } catch (error) {
        errors.push(error);
      }
    }
    monitor.retain(records);
    if (errors.length > 0) throw errors[0];
  }

  #covers({ view, statefulSet }: AppRecord): boolean {
    return !whyDisabled(this.options.settings, view.ref, statefulSet);
  }

  /** Starts what is due for one app, and returns its state afterwards. */
  async #poll(
    record: AppRecord,
    known: BackupState,
    repairs: Repairs,
  ): Promise<BackupState> {
    const { settings, storeError, states, clock } = this.options;
    if (storeError) return known;
    const set = setKeyOf(record);
    const schedule = scheduleOf(settings, record.statefulSet);
    await noteAmbiguity(this.options, record, known, schedule);
    let state = await this.#sync(record, known, 'backup', schedule);
    const { rehearsalSchedule } = settings;
    state = await this.#sync(record, state, 'rehearsal', rehearsalSchedule);
    // During a repair the cluster can be empty. The backup follows the repair.
    const isBeingRepaired = repairs.running.some(it => isOfSet(it, set));
    if (isBeingRepaired || record.statefulSet.replicas === 0) return state;

    const outage = this.#outageOf(record);
    if (outage) await this.#attempt(record, 'quorum-lost', outage);
    const repair = repairs.done.find(it => isOfSet(it, set));
    if (repair) {
      await this.#attempt(record, 'after-repair', `repair:${repair.id}`);
    }
    await this.#rehearseIfDue(record, state);

    const dueAt = state.backup_due_at;
    if (!schedule || !dueAt || dueAt > isoTime(clock)) return state;
    const isFirst = state.last_run_id === null;
    const hasWaited = clock.now() - Date.parse(dueAt) > FORMING_MS;
    if (isFirst && !hasWaited && this.#lacksLeader(record)) return state;
    const last = await this.#attempt(record, 'schedule', `due:${dueAt}`);
    if (last?.state !== 'succeeded') return state;
    // A run that was on time keeps the rhythm. Missed runs are not made up for.
    const startedAt = Date.parse(last.startedAt);
    const isOnTime = startedAt - Date.parse(dueAt) <= 2 * TICK_MS;
    const next = nextDueAt(
      schedule.parsed,
      isOnTime ? Date.parse(dueAt) : startedAt,
    );
    await states.update(set, { backup_due_at: next }, { backup_due_at: dueAt });
    return states.get(set);
  }

  #lacksLeader({ view }: AppRecord): boolean {
    const inputs = this.options.inputs.inputsOf(view.ref);
    if (!inputs || inputs.probingOff) return false;
    return ![...inputs.probes.values()].some(
      probe => probe.kind === 'consul' && probe.leader,
    );
  }

  /** Sets the first due time when a schedule is new or has changed. */
  async #sync(
    record: AppRecord,
    state: BackupState,
    task: 'backup' | 'rehearsal',
    schedule: Schedule | undefined,
  ): Promise<BackupState> {
    const { states, repository, clock } = this.options;
    const set = setKeyOf(record);
    const active =
      isActive(schedule) && record.statefulSet.replicas > 0
        ? schedule.parsed
        : undefined;
    const key = active
      ? JSON.stringify({ ...active, warning: undefined })
      : null;
    const column = `${task}_schedule` as const;
    if (state[column] === key) return state;
    let dueAt = active ? nextDueAt(active, clock.now()) : null;
    if (active?.type === 'interval' && task === 'backup') {
      // An interval counts from the newest backup, and without one starts now.
      const newest = (await repository.list(record.view.ref)).find(
        it => it.setUid === set.setUid && it.trigger !== 'upload',
      );
      const after = newest && nextDueAt(active, Date.parse(newest.createdAt));
      const now = isoTime(clock);
      dueAt = after && after > now ? after : now;
    }
    await states.update(
      set,
      { [column]: key, [`${task}_due_at`]: dueAt },
      { [column]: state[column] },
    );
    return states.get(set);
  }

  /** Starts the next attempt for an occasion if one is due. Returns the attempt before it. */
  async #attempt(
    record: AppRecord,
    trigger: BackupTrigger,
    occasion: string,
  ): Promise<StoredRun | undefined> {
    const { runs, runner, slots, clock } = this.options;
    const { ref } = record.view;
    const last = await runs.lastAttempt(setKeyOf(record), occasion);
    const attempt = nextBackupAttempt(last, clock.now());
    if (attempt && slots.isFree(ref.cluster, trigger)) {
      this.#servedAt.set(stringifyAppRef(ref), clock.elapsed());
      await runner.attempt(ref, { trigger }, { occasion, attempt });
    }
    return last;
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
    if (!isLost || !this.#covers(record)) return undefined;
    const inputs = this.options.inputs.inputsOf(record.view.ref);
    const [best] = inputs ? survivingServers(inputs) : [];
    if (!inputs || !best) return undefined;
    const { highest = best, servers = [best] } = inputs.raft ?? {};
    const [firstId] = servers.map(({ nodeId }) => nodeId).sort();
    return `outage:${highest.lastTerm}:${firstId.slice(0, 64)}`;
  }

  async #rehearseIfDue(record: AppRecord, state: BackupState): Promise<void> {
    const { settings, states, repository, rehearsals, clock } = this.options;
    const { ref } = record.view;
    const { rehearsalSchedule: schedule } = settings;
    const dueAt = state.rehearsal_due_at;
    if (!schedule || !dueAt || dueAt > isoTime(clock)) return;
    if (rehearsals.whyUnavailable(ref) || !rehearsals.hasSlot(ref)) return;
    const set = setKeyOf(record);
    const isClaimed = await states.update(
      set,
      { rehearsal_due_at: nextDueAt(schedule.parsed, clock.now()) },
      { rehearsal_due_at: dueAt },
    );
    if (!isClaimed) return;
    const backup = (await repository.listWithRenamed(ref, set.setUid)).find(
      it =>
        it.setUid === set.setUid && it.trigger !== 'upload' && !it.isDuringLoss,
    );
    if (!backup) return;
    const event = await this.options.auditor.createEvent({
      eventId: 'app-backup',
      severityLevel: 'high',
      meta: {
        actionType: 'rehearse',
        app: { ...ref },
        backup: backup.id,
        trigger: 'schedule',
      },
    });
    try {
      const { id } = await rehearsals.start(ref, backup);
      await event.success({ meta: { rehearsal: id } });
    } catch (error) {
      await event.fail({ error: toError(error) });
      this.options.logger.warn(
        `Could not start the scheduled rehearsal of ${stringifyAppRef(ref)}.`,
        toError(error),
      );
    }
  }
}
