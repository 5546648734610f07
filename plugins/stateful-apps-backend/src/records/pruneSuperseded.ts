import { Knex } from 'knex';

/** The tables whose rows `alerts` has taken over, each with a timestamp. */
const REPLACED = {
  verdict_notices: 'at',
  certificate_notices: 'expires_at',
  incident_recipients: 'at',
  admin_alerts: 'sent_at',
  told_deletions: 'at',
};

/** Deletes the rows that newer ones have replaced since before a time. */
export async function pruneSuperseded(
  knex: Knex,
  before: string,
): Promise<void> {
  for (const [table, column] of Object.entries(REPLACED))
    await knex(table).where(column, '<', before).delete();
  // Only a link's newest row decides who owns a deleted app's leftovers.
  await knex('entity_links')
    .whereExists(
      knex({ newer: 'entity_links' })
        .where('newer.link', knex.ref('entity_links.link'))
        .where('newer.created_at', '>', knex.ref('entity_links.created_at'))
        .where('newer.created_at', '<', Date.parse(before)),
    )
    .whereNotIn('set_uid', knex('known_apps').select('uid'))
    .delete();
}
