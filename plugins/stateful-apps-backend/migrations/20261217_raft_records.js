// @ts-check

/**
 * The highest Raft index of each app, and its servers. This distinguishes a
 * new, empty Consul cluster from the cluster that was lost.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('raft_records', table => {
    table.comment('What is remembered of the raft of an app');
    table.string('cluster', 253).notNullable();
    table.string('set_uid', 64).notNullable().comment('Of the StatefulSet');
    table.string('seen_at', 32).notNullable();
    table.text('record').notNullable().comment('RaftRecord as JSON');
    table.primary(['cluster', 'set_uid'], 'raft_records_pk');
    table.index(['seen_at'], 'raft_records_seen_at_idx');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('raft_records');
};
