// @ts-check

/**
 * Samples for the history lanes and the trend charts. Like the timeline, they
 * follow the app's name.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('trend_hours', table => {
    table.comment('One hour of samples of an app, from all backend replicas');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.integer('hour').notNullable().comment('Hours since the Unix epoch');
    table.binary('samples').notNullable().comment('Deflated JSON');
    table.primary(['cluster', 'namespace', 'name', 'hour'], 'trend_hours_pk');
    table.index(['hour'], 'trend_hours_hour_idx');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('trend_hours');
};
