// @ts-check

/**
 * Rows stay, because an app's records keep the UID of its first StatefulSet.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('recreations', table => {
    table.comment('StatefulSets that an operation deleted and created again');
    table.string('repair_id', 64).primary();
    table
      .string('id', 64)
      .notNullable()
      .unique()
      .comment('Random; the new StatefulSet has it as an annotation');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.text('app').notNullable().comment('JSON: the app before');
    table.string('set_uid', 64).comment('Of the new StatefulSet, once seen');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('recreations');
};
