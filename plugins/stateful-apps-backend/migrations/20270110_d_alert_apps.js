// @ts-check

/**
 * An alert's subject has the UID of a StatefulSet. With its app's name, the
 * alert continues if that StatefulSet is created again.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('alerts', table => {
    table.string('app', 600).comment('cluster/namespace/name');
    table.text('excluded').comment('JSON: users who have another alert for it');
  });
  const known = await knex('known_apps').select(
    'cluster',
    'namespace',
    'name',
    'uid',
  );
  const names = new Map(
    known.flatMap(({ cluster, namespace, name, uid }) => {
      const app = `${cluster}/${namespace}/${name}`;
      return [`${cluster} ${uid}`, app].map(subject => [subject, app]);
    }),
  );
  const open = await knex('alerts')
    .whereNot({ state: 'ended' })
    .whereNot({ scope: '' })
    .whereNotIn('kind', ['setup', 'deletion']);
  for (const { kind, subject, scope, is_digest: isDigest } of open) {
    // Only the scope still names a StatefulSet that was already created again.
    const named = isDigest ? undefined : /^.+?\/[^/]+\/[^/:]+/.exec(scope)?.[0];
    const app = names.get(subject) ?? named;
    if (app) await knex('alerts').where({ kind, subject }).update({ app });
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('alerts', table => {
    table.dropColumns('app', 'excluded');
  });
};
