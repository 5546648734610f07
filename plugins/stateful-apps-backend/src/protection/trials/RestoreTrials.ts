import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  RepairPlan,
  RepairRequest,
  RestoreTrial,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  isRestore,
  operationOf,
  parseAsideClaim,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { Clock, sleep } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import { appColumns } from '../../lib/database/queries';

const TABLE = 'restore_trials';
const APP = ['cluster', 'namespace', 'name'];
const POLL_MS = 10_000;
/** The clocks of replicas differ, and a rehearsal's last heartbeat can be long before its end. */
const OVERLAP_MS = 3_600_000;

type Trial = NonNullable<AppInputs['restoreTrial']>;

interface Row extends AppRef {
  set_uid: string | null;
  kind: RestoreTrial['kind'];
  tried_at: string;
}

/**
 * Keeps each app's newest restore trial beyond the retention of its run. It
 * reads the runs instead of being told of them, so it also finds those of an
 * earlier release, and of a backend that stopped right after one.
 */
export class RestoreTrials {
  readonly #outage: OutageLog;
  readonly #trials = new Map<string, Trial>();
  readonly #listeners = new Set<(ref: AppRef) => void>();
  /** Runs that ended before this time have been recorded. */
  #since = '';

  constructor(
    private readonly options: {
      knex: Knex;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#outage = new OutageLog('Tried restores', options.logger);
  }

  of(ref: AppRef): Trial | undefined {
    return this.#trials.get(stringifyAppRef(ref));
  }

  subscribe(listener: (ref: AppRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Does nothing if the app has a newer trial. */
  async record(ref: AppRef, trial: Trial): Promise<void> {
    if (!this.#isNews(ref, trial)) return;
    const { setUid = null, kind, triedAt } = trial;
    await this.options
      .knex<Row>(TABLE)
      .insert({ ...appColumns(ref), set_uid: setUid, kind, tried_at: triedAt })
      .onConflict(APP)
      .merge()
      .where(`${TABLE}.tried_at`, '<', triedAt);
    this.#remember(ref, trial);
  }

  /** Reads what all backend replicas have recorded or finished. Never rejects. */
  async refresh(): Promise<void> {
    const { knex, clock } = this.options;
    const since = new Date(clock.now() - OVERLAP_MS).toISOString();
    try {
      // Releases up to 0.11.0 also record a copy whose pod only started.
      if (!this.#since) await knex(TABLE).where({ kind: 'copy' }).delete();
      for (const row of await knex<Row>(TABLE))
        this.#remember(appColumns(row), toTrial(row));
      const found = [
        ...(await finishedRestores(knex, this.#since)),
        ...(await passedRehearsals(knex, this.#since)),
      ].sort((a, b) => b.tried_at.localeCompare(a.tried_at));
      for (const row of found) await this.record(appColumns(row), toTrial(row));
      this.#since = since;
      this.#outage.succeeded();
    } catch (error) {
      this.#outage.failed(error);
    }
  }

  /** Refreshes until `signal` aborts. */
  async poll(signal: AbortSignal): Promise<void> {
    for (;;) {
      await sleep(this.options.clock, POLL_MS, signal);
      if (signal.aborted) return;
      await this.refresh();
    }
  }

  /** Deletes the old trials of forgotten apps, and the old rehearsals of deleted backups. */
  async prune(before: string): Promise<void> {
    const { knex } = this.options;
    await knex(TABLE)
      .where('tried_at', '<', before)
      .whereNotIn(APP, knex('known_apps').select(APP))
      .delete();
    await knex('backup_rehearsals')
      .where('heartbeat_at', '<', before)
      .whereNull('pod')
      .whereNotIn('backup_id', knex('backups').select('id'))
      .delete();
  }

  #isNews(ref: AppRef, { triedAt }: Trial): boolean {
    return triedAt > (this.of(ref)?.triedAt ?? '');
  }

  #remember(ref: AppRef, trial: Trial): void {
    if (!this.#isNews(ref, trial)) return;
    this.#trials.set(stringifyAppRef(ref), trial);
    for (const listener of this.#listeners) listener(ref);
  }
}

function toTrial(row: Row): Trial {
  const { kind, tried_at: triedAt, set_uid: setUid } = row;
  return { kind, triedAt, ...(setUid && { setUid }) };
}

/** Whether a finished run has read a backup or a snapshot back. */
function readsDataBack(request: RepairRequest, plan: RepairPlan): boolean {
  const done = plan.finishes?.request ?? request;
  if (operationOf(done).data !== 'restored' || !('snapshot' in done))
    return isRestore(done);
  // An undo names a set or a PVC that a restore has set aside.
  const isUndo = parseAsideClaim(`data-0-${done.snapshot}`);
  // A `finish` can also revert its restore.
  return !isUndo && plan.steps.some(it => it.action?.type === 'swap-volumes');
}

async function finishedRestores(knex: Knex, since: string): Promise<Row[]> {
  const rows = await knex('repairs')
    .where({ state: 'done' })
    .where('ended_at', '>', since)
    .where(query =>
      query
        .where('request', 'like', '%"restore%')
        .orWhere('request', 'like', '%"finish"%'),
    );
  return rows
    .filter(it => readsDataBack(JSON.parse(it.request), JSON.parse(it.plan)))
    .map(it => ({ ...it, kind: 'restore', tried_at: it.ended_at }));
}

async function passedRehearsals(knex: Knex, since: string): Promise<Row[]> {
  const rows = await knex('backup_rehearsals').where(
    'heartbeat_at',
    '>',
    since,
  );
  return rows.flatMap(row => {
    const { state, finishedAt } = JSON.parse(row.rehearsal);
    return state === 'passed'
      ? { ...row, kind: 'rehearsal', tried_at: finishedAt }
      : [];
  });
}
