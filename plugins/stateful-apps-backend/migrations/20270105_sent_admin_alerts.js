// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('admin_alerts', table => {
    table.comment('The open problems that administrators were told about');
    table.string('subject', 768).primary().comment('The problem, and its app');
    table.string('sent_at', 32).notNullable().comment('Names the notification');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('admin_alerts');
};
