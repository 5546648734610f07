// @ts-check

/**
 * Rows are keyed by the app's name, because PVCs outlive their StatefulSet.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('lineages', table => {
    table.comment('Which Consul servers formed a cluster, and their PVCs');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 253).notNullable();
    table.string('name', 253).notNullable();
    table.string('seen_at', 32).notNullable().comment('ISO 8601');
    table.text('lineage').notNullable().comment('JSON');
    table.primary(['cluster', 'namespace', 'name'], 'lineages_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('lineages');
};
