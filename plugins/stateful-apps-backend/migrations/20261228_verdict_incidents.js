// @ts-check

/**
 * Names the incident of an open notice, so that each incident has its own
 * notification. Existing rows keep `null`, and recover in their former scope.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('verdict_notices', table => {
    table.string('incident', 32).comment('When its first notice was sent');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('verdict_notices', table => {
    table.dropColumn('incident');
  });
};
