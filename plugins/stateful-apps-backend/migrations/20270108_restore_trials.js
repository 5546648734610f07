// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('restore_trials', table => {
    table.comment('When a restore of each app was last tried. Never expires');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('set_uid', 64).comment('Null if its source names none');
    table.string('kind', 16).notNullable();
    table.string('tried_at', 32).notNullable().comment('ISO 8601');
    table.primary(['cluster', 'namespace', 'name'], 'restore_trials_pk');
  });
  await knex.schema.alterTable('backup_rehearsals', table => {
    table.string('set_uid', 64).comment('Null if an earlier release ran it');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('backup_rehearsals', table => {
    table.dropColumn('set_uid');
  });
  await knex.schema.dropTable('restore_trials');
};
