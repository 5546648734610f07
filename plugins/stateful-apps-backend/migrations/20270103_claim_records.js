// @ts-check

/**
 * Rows are keyed by the app's name, because a loss outlives the StatefulSet.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('claim_records', table => {
    table.comment('The PVCs and the source of each app');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.text('record').notNullable().comment('JSON');
    table.text('deleted').comment('JSON: UIDs of PVCs that the plugin deleted');
    table.primary(['cluster', 'namespace', 'name'], 'claim_records_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('claim_records');
};
