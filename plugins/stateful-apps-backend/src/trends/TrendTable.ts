import { AppRef, TREND_RANGE_MS } from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { deflateSync, inflateSync } from 'node:zlib';
import { Clock } from '../lib/clock';
import { CommitGroup } from '../lib/database/CommitGroup';
import { appColumns } from '../lib/database/queries';
import { emptyHour, hourOf, HourSamples, mergeHour } from './hourSamples';

interface Row extends AppRef {
  hour: number;
  samples: Buffer;
}

const TABLE = 'trend_hours';
const KEY = ['cluster', 'namespace', 'name', 'hour'] as const;

/** One row per app and hour, however many backend replicas write to it. */
export class TrendTable {
  readonly #writes: CommitGroup;

  constructor(private readonly knex: Knex, private readonly clock: Clock) {
    this.#writes = new CommitGroup(knex);
  }

  async merge(ref: AppRef, hour: number, samples: HourSamples): Promise<void> {
    const key = { ...appColumns(ref), hour };
    await this.#writes.run(async tx => {
      // The upsert locks the row, so other backend replicas wait for this merge.
      await tx<Row>(TABLE)
        .insert({ ...key, samples: encode(emptyHour()) })
        .onConflict(KEY)
        .merge(['hour']);
      const [row] = await tx<Row>(TABLE).where(key).select('samples');
      const merged = mergeHour(decode(row.samples), samples);
      await tx<Row>(TABLE)
        .where(key)
        .update({ samples: encode(merged) });
    });
  }

  /** The samples by hour, from `firstHour` on. */
  async list(
    ref: AppRef,
    firstHour: number,
  ): Promise<Map<number, HourSamples>> {
    const rows = await this.knex<Row>(TABLE)
      .where(appColumns(ref))
      .andWhere('hour', '>=', firstHour)
      .select('hour', 'samples');
    return new Map(rows.map(({ hour, samples }) => [hour, decode(samples)]));
  }

  /** Deletes what is older than `before` or than the longest range. */
  async prune(before: string): Promise<void> {
    const oldest = Math.max(
      Date.parse(before),
      this.clock.now() - TREND_RANGE_MS['7d'],
    );
    await this.knex<Row>(TABLE).where('hour', '<', hourOf(oldest)).delete();
  }
}

function encode(samples: HourSamples): Buffer {
  return deflateSync(JSON.stringify(samples));
}

function decode(stored: Buffer): HourSamples {
  return JSON.parse(inflateSync(stored).toString());
}
