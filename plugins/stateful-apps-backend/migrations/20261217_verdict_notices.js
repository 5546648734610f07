// @ts-check

/**
 * Unresolved problems that owners were notified of.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('verdict_notices', table => {
    table.comment('Apps whose owners were told that they have become worse');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('at', 32).notNullable();
    table.string('told', 255).notNullable().comment('State and reason');
    // The key lets only one backend replica send the notification.
    table.primary(['cluster', 'namespace', 'name'], 'verdict_notices_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('verdict_notices');
};
