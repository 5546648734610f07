// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('installation', table => {
    table.comment('One row, whose ID marks the snapshots of this installation');
    table.integer('singleton').primary();
    table.string('id', 36).notNullable();
  });
  await knex.schema.alterTable('backup_states', table => {
    table.string('set_started_at', 32).comment('The last scheduled set');
    table.string('open_set_run_id', 36).comment('Set until that set has ended');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('backup_states', table => {
    table.dropColumns('set_started_at', 'open_set_run_id');
  });
  await knex.schema.dropTable('installation');
};
