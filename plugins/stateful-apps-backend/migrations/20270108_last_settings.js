// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('last_settings', table => {
    table.comment('The settings of each app that was deleted without its PVCs');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.text('record').notNullable().comment('JSON');
    table.primary(['cluster', 'namespace', 'name'], 'last_settings_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('last_settings');
};
