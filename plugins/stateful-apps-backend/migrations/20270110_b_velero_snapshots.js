// @ts-check

/** Protection needs more evidence from now on, so alerts sum up what that reveals. */
const UPGRADE = { kind: 'start', subject: 'upgrade' };

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('velero_snapshots', table => {
    table.comment('The PVCs of which a Velero Backup had a ready snapshot');
    table.string('backup_uid', 128).notNullable();
    table.string('claim_uid', 128).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('claim', 253).notNullable();
    table.string('class_name', 253);
    table.string('expires_at', 32).notNullable().comment('ISO 8601');
    table.primary(['backup_uid', 'claim_uid'], 'velero_snapshots_pk');
  });
  if (!(await knex('known_apps').first())) return;
  const blank = { told: '', scope: '', at: '', seen_at: '', version: '' };
  await knex('alerts')
    .insert({
      ...{ ...UPGRADE, ...blank },
      ...{ state: 'delivered', recipients: '[]', is_digest: false },
    })
    .onConflict(['kind', 'subject'])
    .merge(['at']);
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('velero_snapshots');
};
