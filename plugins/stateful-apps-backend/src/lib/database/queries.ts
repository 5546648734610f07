import { Knex } from 'knex';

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
