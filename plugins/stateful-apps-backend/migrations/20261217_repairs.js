// @ts-check

/**
 * The repair journal and repair backups. Timestamps are ISO 8601 strings, which
 * sort by time in every database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('repairs', table => {
    table.comment('One repair that somebody approved');
    table.string('id', 36).primary();
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('set_uid', 64).notNullable().comment('Of the StatefulSet');
    table.string('state', 16).notNullable();
    table.text('why');
    table.text('request').notNullable().comment('RepairRequest as JSON');
    table.text('plan').notNullable().comment('RepairPlan as JSON');
    table.text('approved_by').notNullable();
    table.text('reason').notNullable();
    table.string('approved_at', 32).notNullable();
    table.string('ended_at', 32);
    table.boolean('is_cancelled').notNullable().defaultTo(false);
    table.string('holder', 36).comment('The process that works on it');
    table
      .integer('fence')
      .notNullable()
      .defaultTo(0)
      .comment('Grows with each holder, over all repairs of one StatefulSet');
    table
      .integer('beats')
      .notNullable()
      .defaultTo(0)
      .comment('Grows while the holder lives');
    table.index(
      ['cluster', 'namespace', 'name', 'approved_at'],
      'repairs_app_idx',
    );
    table.index(['approved_at'], 'repairs_approved_at_idx');
  });
  // Allows only one running repair per StatefulSet.
  await knex.raw(
    `create unique index repairs_running_idx on repairs (cluster, set_uid) where state = 'running'`,
  );

  await knex.schema.createTable('repair_steps', table => {
    table.comment('What became of each step: its intent before, its end after');
    table.string('repair_id', 36).notNullable();
    table.integer('step').notNullable();
    table.string('started_at', 32);
    table.string('ended_at', 32);
    table.string('outcome', 16);
    table.text('notes').notNullable().comment('As JSON');
    table.primary(['repair_id', 'step'], 'repair_steps_pk');
  });

  await knex.schema.createTable('repair_backups', table => {
    table.comment('Data that a repair saved, encrypted');
    table.string('id', 36).primary();
    table.string('repair_id', 36).notNullable();
    table.string('name', 300).notNullable();
    table.string('made_at', 32).notNullable();
    table.string('salt', 64).notNullable().comment('Of its key, in hex');
    table.bigInteger('size').comment('In bytes; none until it is whole');
    table.integer('chunks');
    table.string('sha256', 64);
    table.index(['repair_id', 'name'], 'repair_backups_repair_idx');
    table.index(['made_at'], 'repair_backups_made_at_idx');
  });

  await knex.schema.createTable('repair_backup_chunks', table => {
    table.string('backup_id', 36).notNullable();
    table.integer('number').notNullable();
    table.binary('bytes').notNullable();
    table.primary(['backup_id', 'number'], 'repair_backup_chunks_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('repair_backup_chunks');
  await knex.schema.dropTable('repair_backups');
  await knex.schema.dropTable('repair_steps');
  await knex.schema.dropTable('repairs');
};
