import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppInputs,
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';

/** Any replica may have repaired something since. */
const READ_AGAIN_MS = 15_000;

type Trace = Pick<AppInputs, 'savedAt' | 'leftOut'>;

/** Knows what repairs have saved and left out, and of which apps, without having anybody wait for the database. */
export class RepairTraces {
  readonly #knex: Knex;
  readonly #clock: Pick<Clock, 'elapsed'>;
  readonly #logger: LoggerService;
  #known?: ReadonlyMap<string, Trace>;
  #readAt = -Infinity;

  constructor(options: {
    /** As `openDatabase` gives it. */
    knex: Knex;
    clock: Pick<Clock, 'elapsed'>;
    logger: LoggerService;
  }) {
    this.#knex = options.knex;
    this.#clock = options.clock;
    this.#logger = options.logger;
  }

  /** Of the newest data that are kept, and of all servers, as last read; nothing before that. */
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
