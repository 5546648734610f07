// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('certificate_notices', table => {
    table.comment('The expiring certificates that owners were notified of');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 253).notNullable();
    table.string('name', 253).notNullable();
    table.string('expires_at', 32).notNullable().comment('ISO 8601');
    table.primary(
      ['cluster', 'namespace', 'name', 'expires_at'],
      'certificate_notices_pk',
    );
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('certificate_notices');
};
