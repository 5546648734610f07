// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('backup_rehearsals', table => {
    table.comment('Trial restores of backups into scratch pods');
    table.string('id', 36).primary();
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('backup_id', 64).notNullable();
    table.text('rehearsal').notNullable().comment('JSON, as the API lists it');
    table
      .string('running_app', 64)
      .unique({ indexName: 'backup_rehearsals_running' })
      .comment('Hash of the app while it runs, so that an app has only one');
    table.string('heartbeat_at', 32).notNullable();
    table
      .string('pod', 63)
      .comment('The scratch pod, until it is known to be deleted');
    table.index(['cluster', 'namespace', 'name'], 'backup_rehearsals_app');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('backup_rehearsals');
};
