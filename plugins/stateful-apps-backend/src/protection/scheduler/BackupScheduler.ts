import { LoggerService } from '@backstage/backend-plugin-api';
import {
  BackupTrigger,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { nextBackupAttempt, retryTimeOf } from '@stateful-apps/engine/backups';
import { Clock } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import { AppRecord, AppStore } from '../../status/AppStore';
import { BackupRuns, StoredRun } from './BackupRuns';
import { BackupSlots } from './BackupSlots';
import { BackupState, BackupStates, setKeyOf } from './BackupStates';
import { BackupStatuses, Reading } from './BackupStatuses';
import { isOfSet, RepairActivity, RepairSummary } from './RepairActivity';
import { RunTracker } from './RunTracker';

const TICK_MS = 5_000;

/** One app's turn in a tick. */
export interface Turn {
  /** Names the app. */
  key: string;
  record: AppRecord;
  /** As of the start of the tick. */
  state: BackupState;
  /** The operation that is running on the app. */
  repair?: RepairSummary;
  /** Starts the next attempt for an occasion, if one is due and a slot is free. Returns the attempt before it. */
  attempt(
    trigger: BackupTrigger,
    occasion: string,
    start: (claim: Pick<StoredRun, 'occasion' | 'attempt'>) => Promise<unknown>,
  ): Promise<StoredRun | undefined>;
}

/** How one kind of app is saved. */
export interface BackupStrategy {
  covers(record: AppRecord): boolean;
  /** Whether this change of a covered app must not wait for the next tick. */
  isUrgent?(key: string, record: AppRecord): boolean;
  /** Called at the start of each tick, with the runs of killed backends that it has failed. */
  prepare?(abandoned: StoredRun[]): Promise<void>;
  /** Starts what is due for one app, and returns its state afterwards. */
  poll(turn: Turn): Promise<BackupState>;
  read(turn: Turn, state: BackupState): Promise<Reading>;
  /** Called when an app is gone, or no longer covered. */
  forget(key: string): void;
}

/**
 * Starts automatic backups, rehearsals and snapshot sets. Every backend replica
 * runs the same tick, and the database decides which replica gets each run.
 */
export class BackupScheduler {
  readonly #outage: OutageLog;
  /** When each app last got a slot, by `Clock.elapsed`. */
  readonly #servedAt = new Map<string, number>();
  #ticking?: Promise<void>;
  #isWanted = false;
  #isStopped = false;
  #cancel = () => {};
  #unsubscribe = () => {};

  constructor(
    private readonly options: {
      strategies: readonly BackupStrategy[];
      store: AppStore;
      tracker: RunTracker;
      statuses: BackupStatuses;
      slots: BackupSlots;
      runs: BackupRuns;
      states: BackupStates;
      repairs: RepairActivity;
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
      for (const strategy of this.options.strategies) {
        if (!record || !strategy.covers(record)) strategy.forget(key);
        else if (strategy.isUrgent?.(key, record)) this.wake();
      }
    });
    this.wake();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    this.#unsubscribe();
    await this.#ticking;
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
    const { strategies, store, states, repairs, tracker, statuses, clock } =
      this.options;
    const abandoned = await tracker.failAbandoned();
    for (const strategy of strategies) await strategy.prepare?.(abandoned);
    const stateOf = await states.all();
    const running = await repairs.running();
    // Apps take turns, or the retries of a few could hold the slots indefinitely.
    const apps = [...store.records()]
      .flatMap(record => {
        const strategy = strategies.find(it => it.covers(record));
        if (!strategy) return [];
        const key = stringifyAppRef(record.view.ref);
        return { key, record, strategy, at: this.#servedAt.get(key) ?? -1 };
      })
      .sort((a, b) => a.at - b.at);
    // One app's failure must not cost the others their backups.
    const errors: unknown[] = [];
    for (const { key, record, strategy } of apps) {
      if (this.#isStopped) return;
      const set = setKeyOf(record);
      let retryAt: number | undefined;
      const turn: Turn = {
        key,
        record,
        state: stateOf(set),
        repair: running.find(it => isOfSet(it, set)),
        attempt: async (trigger, ...others) => {
          const last = await this.#attempt(record, trigger, ...others);
          if (trigger === 'schedule') retryAt = retryTimeOf(last);
          return last;
        },
      };
      try {
        const state = await strategy.poll(turn);
        const reading = withRetry(await strategy.read(turn, state), retryAt);
        statuses.set(record.view.ref, set.setUid, reading, clock.elapsed());
      } catch (error) {
        errors.push(error);
      }
    }
    statuses.retain(new Set(apps.map(it => it.key)));
    if (errors.length > 0) throw errors[0];
  }

  async #attempt(
    record: AppRecord,
    ...[trigger, occasion, start]: Parameters<Turn['attempt']>
  ): Promise<StoredRun | undefined> {
    const { runs, slots, clock } = this.options;
    const { ref } = record.view;
    const last = await runs.lastAttempt(setKeyOf(record), occasion);
    const attempt = nextBackupAttempt(last, clock.now());
    if (attempt && slots.isFree(ref.cluster, trigger)) {
      this.#servedAt.set(stringifyAppRef(ref), clock.elapsed());
      await start({ occasion, attempt });
    }
    return last;
  }
}

/** A failed run stays due, and the next one is its retry. */
function withRetry(reading: Reading, retryAt = 0): Reading {
  const { timing } = reading.known;
  if (!timing || !(Date.parse(timing.nextAt ?? '') < retryAt)) return reading;
  const nextAt = new Date(retryAt).toISOString();
  return {
    ...reading,
    known: { ...reading.known, timing: { ...timing, nextAt } },
  };
}
