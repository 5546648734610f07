import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppInputs,
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';

/** Another replica may have run a repair since the last read. */
const READ_AGAIN_MS = 15_000;

type Trace = Pick<AppInputs, 'savedAt' | 'leftOut'>;

/**
 * Caches each app's newest repair backup and excluded servers, so that callers
 * never wait for the database.
 */
export class RepairTraces {
  readonly #knex: Knex;
  readonly #clock: Pick<Clock, 'elapsed'>;
  readonly #logger: LoggerService;
  #known?: ReadonlyMap<string, Trace>;
  #readAt = -Infinity;

  constructor(options: {
    /** From `openDatabase`. */
    knex: Knex;
    clock: Pick<Clock, 'elapsed'>;
    logger: LoggerService;
  }) {
    this.#knex = options.knex;
    this.#clock = options.clock;
    this.#logger = options.logger;
  }

  /**
   * The last values read, or nothing before the first read. Refreshes them in
   * the background.
   */
  of(ref: AppRef): Trace {
    const now = this.#clock.elapsed();
    if (now - this.#readAt >= READ_AGAIN_MS) {
      this.#readAt = now;
      this.#read().catch(error => {
        this.#logger.warn(
          'Cannot read repair backups and excluded servers from the database. Retrying shortly.',
          error,
        );
      });
    }
    if (!this.#known) return {};
    return { savedAt: 'never', ...this.#known.get(stringifyAppRef(ref)) };
  }

  async #read(): Promise<void> {
    const rows: Array<AppRef & { made_at: string }> = await this.#knex(
      'repair_backups',
    )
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
    const journal = new DatabaseRepairJournal(this.#knex);
    for (const { ref, nodeIds } of await journal.leftOut()) {
      const app = stringifyAppRef(ref);
      const { leftOut = [], ...trace } = known.get(app) ?? {};
      known.set(app, { ...trace, leftOut: [...leftOut, ...nodeIds] });
    }
    this.#known = known;
  }
}
