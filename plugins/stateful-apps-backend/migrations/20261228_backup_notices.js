// @ts-check

/**
 * Remembers the notifications about an app's backups, so that each is sent once
 * and each incident has its own scope, and when an ambiguous schedule began.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('backup_states', table => {
    table
      .string('notified_at', 32)
      .comment('When the owners were notified of the open problem');
    table
      .string('notified_drop', 32)
      .comment('When the latest reported drop in keys was found');
    table
      .string('ambiguous_since', 32)
      .comment('Since when the schedule has been ambiguous');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('backup_states', table => {
    table.dropColumns('notified_at', 'notified_drop', 'ambiguous_since');
  });
};
