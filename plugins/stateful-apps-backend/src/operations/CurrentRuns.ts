import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Activity, selectRuns } from '@stateful-apps/engine/operations';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { RunLookup } from '../status/sources';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';
import { RepairRow } from './journal/rows';
import { LOCK_TIMEOUT_MS } from './lock/RepairLock';

const POLL_MS = 1_000;
/** By then, a live backend replica would have taken the run over. */
const ABANDONED_MS = 2 * LOCK_TIMEOUT_MS;
/** A run can start and end between two polls, and the clocks of replicas differ. */
const OVERLAP_MS = 60_000;

/** Mirrors the runs that affect statuses from the journal, so that every backend replica reports the same. */
export class CurrentRuns implements RunLookup {
  readonly #journal: DatabaseRepairJournal;
  readonly #outage: OutageLog;
  readonly #apps = new Map<string, Activity>();
  readonly #listeners = new Set<(ref: AppRef) => void>();
  /** By run ID. Every write of a holder changes `version`; `at` is when that was seen. */
  #seen = new Map<
    string,
    { version: string; at: number; isRunning: boolean }
  >();
  #readAt?: number;
  /** The last successful read, by `Clock.elapsed`. A failed read says nothing about a heartbeat. */
  #checkedAt = 0;
  #reading: Promise<void> = Promise.resolve();
  #queued?: Promise<void>;
  #cancelPoll = () => {};

  constructor(
    private readonly options: {
      knex: Knex;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#journal = new DatabaseRepairJournal(options.knex);
    this.#outage = new OutageLog('Running operations', options.logger);
  }

  /** Polls for the runs of other backend replicas. */
  start(): void {
    this.#cancelPoll = this.options.clock.after(POLL_MS, () => {
      void this.refresh();
      this.start();
    });
  }

  stop(): Promise<void> {
    this.#cancelPoll();
    return this.#reading;
  }

  of(ref: AppRef): Activity {
    const activity = this.#apps.get(stringifyAppRef(ref)) ?? {};
    const seen = activity.latest && this.#seen.get(activity.latest.id);
    return seen?.isRunning && this.#checkedAt - seen.at > ABANDONED_MS
      ? { ...activity, isAbandoned: true }
      : activity;
  }

  subscribe(listener: (ref: AppRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  refresh(): Promise<void> {
    // A read that is under way may predate the caller's observation, so callers share the next read.
    this.#queued ??= this.#reading.then(() => {
      this.#queued = undefined;
      return this.#read().then(
        () => this.#outage.succeeded(),
        error => this.#outage.failed(error),
      );
    });
    this.#reading = this.#queued;
    return this.#queued;
  }

  async #read(): Promise<void> {
    const { knex, clock } = this.options;
    const now = clock.now();
    const query = knex<RepairRow>('repairs').where({ state: 'running' });
    // These affect a status however long ago they ended.
    if (this.#readAt === undefined)
      query
        .orWhereIn('state', ['stopped', 'needs-person'])
        .orWhere('plan', 'like', '%"restore-snapshot"%');
    const rows = await query
      .orWhere(
        'approved_at',
        '>',
        new Date((this.#readAt ?? now) - OVERLAP_MS).toISOString(),
      )
      .orWhereIn(
        'id',
        [...this.#seen].flatMap(([id, it]) => (it.isRunning ? id : [])),
      )
      .select('id', 'cluster', 'namespace', 'name', 'state', 'fence', 'beats');
    const changed = new Map<string, AppRef>();
    const seen = new Map(
      rows.map(({ id, state, fence, beats, ...ref }) => {
        const version = `${state} ${fence} ${beats}`;
        const before = this.#seen.get(id);
        if (before?.version === version) return [id, before];
        changed.set(stringifyAppRef(ref), ref);
        return [
          id,
          { version, at: clock.elapsed(), isRunning: state === 'running' },
        ];
      }),
    );
    for (const [key, ref] of changed) {
      const before = this.#apps.get(key);
      const running =
        before?.latest?.state === 'running' &&
        (await this.#journal.find(ref, before.latest.id));
      // While a run lasts, no other run of its app changes.
      this.#apps.set(
        key,
        running && running.state === 'running'
          ? { ...before, latest: running }
          : selectRuns(await this.#journal.listChanges(ref)),
      );
    }
    this.#seen = seen;
    this.#readAt = now;
    this.#checkedAt = clock.elapsed();
    for (const ref of changed.values())
      for (const listener of this.#listeners) listener(ref);
  }
}
