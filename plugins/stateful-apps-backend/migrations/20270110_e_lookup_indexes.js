// @ts-check

/** @type {Array<[table: string, columns: string[], name: string]>} */
const INDEXES = [
  ['snapshot_owners', ['cluster', 'uid'], 'snapshot_owners_key_idx'],
  ['snapshot_owners', ['is_retained'], 'snapshot_owners_retained_idx'],
  ['repairs', ['ended_at'], 'repairs_ended_at_idx'],
  ['alerts', ['scope'], 'alerts_scope_idx'],
];

/**
 * Each index serves a query that recurs, and would otherwise read its whole table.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const [name, columns, index] of INDEXES)
    await knex.schema.alterTable(name, table => table.index(columns, index));
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  for (const [name, columns, index] of INDEXES)
    await knex.schema.alterTable(name, it => it.dropIndex(columns, index));
};
