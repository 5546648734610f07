// @ts-check

/**
 * Earlier releases leave both columns empty, also after this migration. So their
 * runs are converted when they are read.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('repairs', table => {
    table.text('plan_codes').comment("The plan's notes and losses, as JSON");
    table.text('end_codes').comment('The losses that `why` reports, as JSON');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('repairs', table => {
    table.dropColumns('plan_codes', 'end_codes');
  });
};
