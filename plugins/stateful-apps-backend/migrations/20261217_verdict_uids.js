// @ts-check

/**
 * Adds the StatefulSet's UID: an app that was recreated under the same name is
 * a new app, whose owners have not been notified.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('verdict_notices', table => {
    table
      .string('uid', 64)
      .notNullable()
      .defaultTo('')
      .comment('Of the StatefulSet');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('verdict_notices', table => {
    table.dropColumn('uid');
  });
};
