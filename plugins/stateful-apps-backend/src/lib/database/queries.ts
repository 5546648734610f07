import { AppRef } from '@stateful-apps/backstage-plugin-common';
import DataLoader from 'dataloader';
import { Knex } from 'knex';

/** The columns that say which app a row is about, from a ref or from what has more than one. */
export function appColumns({ cluster, namespace, name }: AppRef): AppRef {
  return { cluster, namespace, name };
}

/** SQLite takes no more than about a thousand values in one statement. */
const ROWS_PER_STATEMENT = 50;

/** Rows in parts that one statement takes. */
export function chunkRows<T>(rows: readonly T[]): T[][] {
  const parts: T[][] = [];
  for (let start = 0; start < rows.length; start += ROWS_PER_STATEMENT) {
    parts.push(rows.slice(start, start + ROWS_PER_STATEMENT));
  }
  return parts;
}

/** Keys of several columns whose rows are read with one query. */
export class KeyBatch<Column extends string> {
  constructor(
    private readonly knex: Knex,
    private readonly columns: readonly Column[],
    private readonly keys: readonly Record<Column, string>[],
  ) {}

  /** A query for their rows. It may find others, too, as each column is matched by itself. */
  from(table: string): Knex.QueryBuilder {
    const query = this.knex(table);
    for (const column of this.columns) {
      query.whereIn(column, [...new Set(this.keys.map(key => key[column]))]);
    }
    return query;
  }

  /** The rows of each key, in the order of the keys. */
  split<Row extends Record<Column, string>>(rows: readonly Row[]): Row[][] {
    return this.keys.map(key =>
      rows.filter(row =>
        this.columns.every(column => row[column] === key[column]),
      ),
    );
  }
}

/** Of so many apps the rows are parsed at a stretch. */
const MOST = 50;

/**
 * Reads together what is asked for at the same time: at the start there is
 * something to read for each app. Nothing is cached.
 *
 * @param readAll - answers with one value for each key, in their order. What it
 *   throws is thrown for each of them.
 */
export function readTogether<Key, Value>(
  readAll: (keys: readonly Key[]) => Promise<Value[]>,
): (key: Key) => Promise<Value> {
  const loader = new DataLoader(readAll, { cache: false, maxBatchSize: MOST });
  return key => loader.load(key);
}
