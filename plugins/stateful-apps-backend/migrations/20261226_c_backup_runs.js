// @ts-check

/**
 * Attempts to take a backup, and each StatefulSet's due times. Timestamps are
 * ISO 8601 text, which sorts the same in every database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('backup_runs', table => {
    table.comment('One attempt to take a backup');
    table.string('id', 36).primary();
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('set_uid', 64).notNullable();
    table.string('trigger', 16).notNullable();
    table
      .string('occasion', 128)
      .notNullable()
      .comment('The due time, repair, outage or request that it is for');
    table.integer('attempt').notNullable();
    table.text('created_by');
    table.string('state', 16).notNullable();
    table.string('started_at', 32).notNullable();
    table.string('finished_at', 32);
    table
      .integer('beats')
      .notNullable()
      .defaultTo(0)
      .comment('Increases while its backend is alive');
    table.string('backup_id', 64);
    table.bigInteger('bytes');
    table.text('error');
    // The backend replica whose insert succeeds runs the attempt.
    table.unique(['cluster', 'set_uid', 'occasion', 'attempt'], {
      indexName: 'backup_runs_attempt_idx',
    });
    table.index(['cluster', 'set_uid', 'started_at'], 'backup_runs_app_idx');
    table.index(['state'], 'backup_runs_state_idx');
  });

  await knex.schema.createTable('backup_states', table => {
    table.comment('What all backend replicas share about one StatefulSet');
    table.string('cluster', 253).notNullable();
    table.string('set_uid', 64).notNullable();
    table.text('backup_schedule');
    table.string('backup_due_at', 32);
    table.text('rehearsal_schedule');
    table.string('rehearsal_due_at', 32);
    table.string('last_run_id', 36).comment('The run that finished last');
    table.text('last_error');
    table.string('notified', 16).comment('The problem that owners were sent');
    table.string('updated_at', 32).notNullable();
    table.primary(['cluster', 'set_uid'], 'backup_states_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('backup_states');
  await knex.schema.dropTable('backup_runs');
};
