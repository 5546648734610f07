// @ts-check

/**
 * Rows outlive their StatefulSets, because they protect the PVCs and Secrets
 * that a deleted app leaves.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('entity_links', table => {
    table.comment('The owners that each linked entity gave to a StatefulSet');
    table
      .string('link', 64)
      .notNullable()
      .comment('SHA-256 of the app reference and the entity reference');
    table.string('set_uid', 253).notNullable();
    table.bigInteger('created_at').notNullable().comment('Unix milliseconds');
    table.text('state').notNullable().comment('JSON');
    table.primary(['link', 'set_uid'], 'entity_links_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('entity_links');
};
