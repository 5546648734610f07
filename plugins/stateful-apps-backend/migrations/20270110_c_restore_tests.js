// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('restore_tests', table => {
    table.comment('The restore tests of all apps, for 400 days');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('id', 64).notNullable();
    table.string('started_at', 32).notNullable().comment('ISO 8601');
    table.string('updated_at', 32).notNullable().comment('ISO 8601');
    table.integer('is_running').comment('1, or null once it has ended');
    table.integer('slot').comment('Held until its pod is deleted');
    table.integer('is_current').comment('1, or null once no decision needs it');
    table.text('test').notNullable().comment('JSON');
    table.text('log');
    const app = ['cluster', 'namespace', 'name'];
    table.primary([...app, 'id'], 'restore_tests_pk');
    table.unique([...app, 'is_running'], {
      indexName: 'restore_tests_running',
    });
    table.unique(['cluster', 'slot'], { indexName: 'restore_tests_slot' });
    table.index(['started_at', 'id'], 'restore_tests_started');
    table.index(['updated_at'], 'restore_tests_updated');
    table.index(['is_current'], 'restore_tests_current');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('restore_tests');
};
