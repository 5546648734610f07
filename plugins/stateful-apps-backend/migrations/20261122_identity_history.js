// @ts-check

/**
 * The pod behind each replica, and when it was replaced. Timestamps are ISO
 * 8601 strings, which sort by time in every database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('identity_changes', table => {
    table.comment('One pod of an identity gave way to another');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('set_uid', 64).notNullable().comment('Of the StatefulSet');
    table.integer('ordinal').notNullable();
    table.string('to_pod_uid', 64).notNullable();
    table.string('at', 32).notNullable().comment('When it was first seen');
    table
      .text('from_incarnation')
      .notNullable()
      .comment('IdentityIncarnation as JSON');
    table
      .text('to_incarnation')
      .notNullable()
      .comment('IdentityIncarnation as JSON');
    // Two backend replicas can see the same change; the key stores it once.
    table.primary(
      ['cluster', 'set_uid', 'ordinal', 'to_pod_uid'],
      'identity_changes_pk',
    );
    table.index(
      ['cluster', 'namespace', 'name', 'at'],
      'identity_changes_app_idx',
    );
    table.index(['at'], 'identity_changes_at_idx');
  });

  await knex.schema.createTable('identities', table => {
    table.comment('What stood behind each identity the last time it was seen');
    table.string('cluster', 253).notNullable();
    table.string('set_uid', 64).notNullable().comment('Of the StatefulSet');
    table.integer('ordinal').notNullable();
    table.string('seen_at', 32).notNullable();
    table.text('incarnation').notNullable().comment('As JSON');
    table.primary(['cluster', 'set_uid', 'ordinal'], 'identities_pk');
    table.index(['seen_at'], 'identities_seen_at_idx');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('identities');
  await knex.schema.dropTable('identity_changes');
};
