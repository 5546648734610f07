import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  RepairPlan,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  OPERATIONS,
  parseAsideClaim,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';

/** Another replica may have run a repair since the last read. */
const READ_AGAIN_MS = 15_000;

/** The operations after which a replica starts on an empty PVC, if their plan states a loss. */
const DISCARDING = Object.entries(OPERATIONS).flatMap(([name, { data }]) =>
  data === 'discarded' ? name : [],
);

type Trace = Pick<AppInputs, 'savedAt' | 'leftOut' | 'discarded'>;

/**
 * Caches each app's newest repair backup, excluded servers and discarded data,
 * so that callers never wait for the database.
 */
export class RepairTraces {
  #known?: ReadonlyMap<string, Trace>;
  #readAt = -Infinity;

  constructor(
    private readonly options: {
      /** From `openDatabase`. */
      knex: Knex;
      clock: Pick<Clock, 'elapsed'>;
      logger: LoggerService;
    },
  ) {}

  /**
   * The last values read, or nothing before the first read. Refreshes them in
   * the background.
   */
  of(ref: AppRef): Trace {
    const now = this.options.clock.elapsed();
    if (now - this.#readAt >= READ_AGAIN_MS) {
      this.#readAt = now;
      this.#read().catch(error => {
        this.options.logger.warn(
          'Cannot read repair backups and excluded servers from the database. Retrying shortly.',
          error,
        );
      });
    }
    if (!this.#known) return {};
    return { savedAt: 'never', ...this.#known.get(stringifyAppRef(ref)) };
  }

  async #read(): Promise<void> {
    const rows: Array<AppRef & { made_at: string }> = await this.options
      .knex('repair_backups')
      .join('repairs', 'repairs.id', 'repair_backups.repair_id')
      .whereNotNull('repair_backups.sha256')
      .orderBy('repair_backups.made_at')
      .select(
        ...['repairs.cluster', 'repairs.namespace', 'repairs.name'],
        'repair_backups.made_at',
      );
    const known = new Map<string, Trace>(
      rows.map(({ made_at: savedAt, ...ref }) => [
        stringifyAppRef(ref),
        { savedAt },
      ]),
    );
    const journal = new DatabaseRepairJournal(this.options.knex);
    for (const { ref, nodeIds } of await journal.leftOut()) {
      const app = stringifyAppRef(ref);
      const { leftOut = [], ...trace } = known.get(app) ?? {};
      known.set(app, { ...trace, leftOut: [...leftOut, ...nodeIds] });
    }
    await this.#addDiscarded(known);
    this.#known = known;
  }

  async #addDiscarded(known: Map<string, Trace>): Promise<void> {
    const rows = await this.options
      .knex('repairs')
      .whereNot('state', 'stopped')
      .where(query => {
        for (const repair of DISCARDING)
          query.orWhere('request', 'like', `%"repair":"${repair}"%`);
      })
      .where('plan', 'like', '%"loss":%')
      .select('cluster', 'namespace', 'name', 'request', 'plan', 'approved_at');
    for (const { request, plan, approved_at: at, ...ref } of rows) {
      // A replaced volume is not the replica's data.
      if (parseAsideClaim(JSON.parse(request).claim ?? '')) continue;
      const { replicas = [] } = (JSON.parse(plan) as RepairPlan).loss ?? {};
      const { discarded = [], ...trace } =
        known.get(stringifyAppRef(ref)) ?? {};
      known.set(stringifyAppRef(ref), {
        ...trace,
        discarded: [
          ...discarded,
          ...replicas.map(replica => ({ replica, at })),
        ],
      });
    }
  }
}
