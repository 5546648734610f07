// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('snapshot_owners', table => {
    table.comment('Who owned an app when its data was saved');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table
      .string('uid', 128)
      .notNullable()
      .comment('Of a VolumeSnapshot or a replaced PVC');
    table.text('owners').notNullable().comment('JSON: entity references');
    table.string('recorded_at', 32).notNullable();
    table.primary(['cluster', 'namespace', 'name', 'uid']);
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('snapshot_owners');
};
