// @ts-check

/**
 * Records which key encrypted a repair backup. Existing rows keep `null`, and
 * are opened by trying every configured key.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('repair_backups', table => {
    table.string('key_id', 16).comment('Derived from the key; not secret');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('repair_backups', table => {
    table.dropColumn('key_id');
  });
};
