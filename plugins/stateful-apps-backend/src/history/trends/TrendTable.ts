import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { TREND_RANGE_MS } from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { deflateSync, inflateSync } from 'node:zlib';
import { Clock } from '../../lib/clock';
import { CommitGroup } from '../../lib/database/CommitGroup';
import { appColumns } from '../../lib/database/queries';
import { emptyHour, hourOf, HourSamples, mergeHour } from './hourSamples';

interface Row extends AppRef {
  hour: number;
  samples: Buffer;
}

interface AppHour extends AppRef {
  hour: number;
  samples: HourSamples;
}

const TABLE = 'trend_hours';
const KEY = ['cluster', 'namespace', 'name', 'hour'] as const;

/** One row per app and hour, however many backend replicas write to it. */
export class TrendTable {
  readonly #writes: CommitGroup<AppHour, void>;

  constructor(
    private readonly knex: Knex,
    private readonly clock: Clock,
  ) {
    this.#writes = new CommitGroup(knex, mergeAll);
  }

  async merge(ref: AppRef, hour: number, samples: HourSamples): Promise<void> {
    await this.#writes.write({ ...appColumns(ref), hour, samples });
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

async function mergeAll(
  tx: Knex.Transaction,
  hours: readonly AppHour[],
): Promise<void[]> {
  const empty = encode(emptyHour());
  // The upsert locks the rows, so other backend replicas wait for this merge.
  const stored: Row[] = await tx<Row>(TABLE)
    .insert(hours.map(each => ({ ...each, samples: empty })))
    .onConflict(KEY)
    .merge(['hour'])
    .returning('*');
  const keyOf = (row: Row | AppHour) => `${row.hour} ${stringifyAppRef(row)}`;
  const rows = new Map(stored.map(row => [keyOf(row), row]));
  for (const each of hours) {
    const row = rows.get(keyOf(each))!;
    row.samples = encode(mergeHour(decode(row.samples), each.samples));
  }
  await tx<Row>(TABLE)
    .insert([...rows.values()])
    .onConflict(KEY)
    .merge(['samples']);
  return hours.map(() => undefined);
}

function encode(samples: HourSamples): Buffer {
  return deflateSync(JSON.stringify(samples));
}

function decode(stored: Buffer): HourSamples {
  return JSON.parse(inflateSync(stored).toString());
}
