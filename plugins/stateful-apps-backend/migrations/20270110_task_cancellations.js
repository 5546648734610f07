// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('repairs', table => {
    table
      .boolean('is_task_cancelled')
      .comment('Whether the cancellation came from a scaffolder task');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('repairs', table => {
    table.dropColumn('is_task_cancelled');
  });
};
