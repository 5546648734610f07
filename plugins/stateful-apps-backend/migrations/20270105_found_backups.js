// @ts-check

/**
 * The backups that are already indexed count as saved by this installation.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('backups', table => {
    table
      .boolean('is_found')
      .notNullable()
      .defaultTo(false)
      .comment('Found in the store, so retention does not apply');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('backups', table => {
    table.dropColumn('is_found');
  });
};
