// @ts-check

/**
 * The index of the backups in the store. Timestamps are ISO 8601 strings,
 * which sort by time in every database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('backups', table => {
    table.comment('One encrypted snapshot in the backup store');
    table.string('id', 64).primary();
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('created_at', 32).notNullable();
    table
      .string('state', 16)
      .notNullable()
      .comment('saving, verified, missing, damaged or deleting');
    table.string('state_since', 32).notNullable();
    table
      .text('manifest')
      .comment("BackupManifest as JSON, with the file's digest");
    table.index(
      ['cluster', 'namespace', 'name', 'created_at'],
      'backups_app_idx',
    );
  });

  await knex.schema.createTable('backup_directories', table => {
    table.comment('The local directories that backend replicas use as store');
    table.string('id', 36).primary().comment('From a file in the directory');
    table.string('seen_at', 32).notNullable();
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('backup_directories');
  await knex.schema.dropTable('backups');
};
