// @ts-check

/**
 * Timestamps are ISO 8601.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('told_deletions', table => {
    table.comment('Which owner was told of which deleted app');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('uid', 64).notNullable();
    table.string('recipient', 512).notNullable();
    table
      .string('state', 16)
      .notNullable()
      .comment('claimed, sent or returned');
    table.string('at', 32).notNullable().comment('When it was claimed');
    table.string('scope', 255).comment('Of the notification, once it is sent');
    table.boolean('is_digest').notNullable();
    table.primary(['cluster', 'uid', 'recipient'], 'told_deletions_pk');
    table.index(['scope'], 'told_deletions_scope');
    table.index(['recipient', 'at'], 'told_deletions_recipient');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('told_deletions');
};
