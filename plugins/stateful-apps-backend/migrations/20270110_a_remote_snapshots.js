// @ts-check

/**
 * What leads back to an app's data after its cluster is lost.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('snapshot_owners', table => {
    table
      .text('remote')
      .comment('JSON: what imports a snapshot that survives its cluster');
    table
      .boolean('is_retained')
      .comment('Whether that snapshot outlives its VolumeSnapshotContent');
    table.index(['namespace', 'name', 'uid'], 'snapshot_owners_any_cluster');
  });
  await knex.schema.alterTable('known_apps', table => {
    table
      .string('unlisted_at', 32)
      .comment('When its cluster was first found to be no longer listed');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('known_apps', table => {
    table.dropColumn('unlisted_at');
  });
  await knex.schema.alterTable('snapshot_owners', table => {
    table.dropIndex([], 'snapshot_owners_any_cluster');
    table.dropColumns('remote', 'is_retained');
  });
};
