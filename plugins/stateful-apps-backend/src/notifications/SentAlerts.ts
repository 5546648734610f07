import { Knex } from 'knex';
import chunk from 'lodash/chunk';

const TABLE = 'admin_alerts';
/** SQLite inserts at most 500 rows at once. */
const BATCH = 200;

/** What the administrators were told about, shared by all backend replicas. */
export class SentAlerts {
  constructor(private readonly knex: Knex) {}

  /** When each subject was sent. */
  async load(): Promise<Map<string, string>> {
    const rows = await this.knex(TABLE).select('subject', 'sent_at');
    return new Map(rows.map(it => [it.subject, it.sent_at]));
  }

  /** Records the subjects, and returns those that no other replica has recorded. */
  claim(subjects: readonly string[], at: string): Promise<string[]> {
    return this.knex.transaction(async trx => {
      const claimed: string[] = [];
      // In one order, so that two replicas neither deadlock nor split a group.
      for (const batch of chunk([...subjects].sort(), BATCH)) {
        const rows = await trx(TABLE)
          .insert(batch.map(subject => ({ subject, sent_at: at })))
          .onConflict('subject')
          .ignore()
          .returning('subject');
        claimed.push(...rows.map(it => it.subject));
      }
      return claimed;
    });
  }

  /** @returns false if another replica has removed them all. */
  async remove(subjects: readonly string[], at: string): Promise<boolean> {
    let removed = 0;
    for (const batch of chunk([...subjects], BATCH))
      removed += await this.knex(TABLE)
        .whereIn('subject', batch)
        .where({ sent_at: at })
        .delete();
    return removed > 0;
  }
}
