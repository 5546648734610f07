// @ts-check

/** SQLite inserts at most 500 rows at once. */
const BATCH = 50;

/** @param {{ cluster: string, namespace: string, name: string }} ref */
const nameOf = ({ cluster, namespace, name }) =>
  `${cluster}/${namespace}/${name}`;

/**
 * Earlier releases appended `nobody` or `unsure` to an alert that may not have arrived.
 *
 * @param {string} stored
 */
function parse(stored) {
  const [, told, state = 'delivered'] =
    /^(.+?)(?: (nobody|unsure))?$/.exec(stored) ?? [];
  return { told, state };
}

/**
 * The alerts that earlier releases have sent, with the scopes of their notifications.
 *
 * @param {import('knex').Knex} knex
 */
async function readSent(knex) {
  const sent = [];
  for (const it of await knex('verdict_notices')) {
    const scope = [nameOf(it), it.incident].filter(Boolean).join(':');
    const subject = `${it.cluster} ${it.uid}`;
    sent.push({
      kind: 'status',
      subject,
      ...parse(it.told),
      scope,
      at: it.incident ?? it.at,
    });
  }
  for (const it of await knex('certificate_notices').orderBy('expires_at')) {
    const { told, state } = parse(it.expires_at);
    sent.push({
      kind: 'certificate',
      subject: nameOf(it),
      told,
      state,
      at: told,
    });
  }
  const apps = await knex('backup_runs').distinct(
    'cluster',
    'namespace',
    'name',
    'set_uid',
  );
  const names = new Map(
    [
      ...apps.map(it => [`${it.cluster} ${it.set_uid}`, nameOf(it)]),
      ...(await knex('known_apps')).map(it => [
        `${it.cluster} ${it.uid}`,
        nameOf(it),
      ]),
    ].map(([key, name]) => [key, name]),
  );
  for (const it of await knex('backup_states')) {
    const subject = `${it.cluster} ${it.set_uid}`;
    const at = it.notified_at ?? it.updated_at;
    const scope = [names.get(subject), 'backup', it.notified_at]
      .filter(Boolean)
      .join(':');
    if (it.notified)
      sent.push({
        kind: 'schedule',
        subject,
        ...parse(it.notified),
        scope,
        at,
      });
    if (it.notified_drop)
      sent.push({ kind: 'keys', subject, ...parse(it.notified_drop), at });
  }
  for (const { subject: stored, sent_at: at } of await knex('admin_alerts')) {
    const [kind, id, app] = stored.split(' ');
    if (id === 'first-start') continue;
    sent.push(
      kind === 'once'
        ? { kind: 'setup', subject: id, told: id, scope: id, at }
        : {
            kind: `admin-${kind}`,
            subject: `${app.split('/')[0]} ${id}`,
            told: kind,
            scope: `unowned:${at}`,
            at,
            is_digest: true,
          },
    );
  }
  for (const it of await knex('told_deletions').whereNot({ state: 'claimed' }))
    sent.push({
      kind: 'deletion',
      subject: `${it.cluster} ${it.uid} ${it.recipient}`,
      told: nameOf(it),
      state: it.state === 'sent' ? 'delivered' : 'ended',
      scope: it.scope,
      recipients: JSON.stringify([it.recipient]),
      at: it.at,
      is_digest: Boolean(it.is_digest),
    });
  return sent;
}

/**
 * Timestamps are ISO 8601. The earlier tables stay, because a rolling update
 * runs both releases on this database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('alerts', table => {
    table.comment('The last alert of each kind about each subject');
    table.string('kind', 32).notNullable();
    table.string('subject', 1024).notNullable();
    table.string('told', 600).notNullable().comment('Names the problem');
    table.string('state', 16).notNullable();
    table
      .string('scope', 255)
      .notNullable()
      .comment('Of its notification; empty if unknown');
    table.text('recipients').notNullable().comment('JSON');
    table.boolean('is_digest').notNullable();
    table.string('at', 32).notNullable().comment('When it was first sent');
    table.string('seen_at', 32).notNullable();
    table
      .string('version', 36)
      .notNullable()
      .comment('Changes with every write');
    table.primary(['kind', 'subject'], 'alerts_pk');
  });
  await knex.schema.alterTable('installation', table => {
    table.string('base_url', 512).comment('The backend that may prune');
  });

  const sent = await readSent(knex);
  if (await knex('known_apps').first())
    sent.push({ kind: 'start', subject: 'upgrade', told: '', at: '' });
  const reached = new Map();
  for (const { scope, recipient } of await knex('incident_recipients').orderBy(
    'recipient',
  ))
    reached.set(scope, [...(reached.get(scope) ?? []), recipient]);
  const rows = new Map(
    sent.map(({ scope = '', ...alert }) => [
      `${alert.kind} ${alert.subject}`,
      {
        state: 'delivered',
        scope: scope.slice(-255),
        recipients: JSON.stringify(reached.get(scope.slice(-255)) ?? []),
        is_digest: false,
        seen_at: alert.at,
        version: '',
        ...alert,
      },
    ]),
  );
  await knex.batchInsert('alerts', [...rows.values()], BATCH);
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.alterTable('installation', table => {
    table.dropColumn('base_url');
  });
  await knex.schema.dropTable('alerts');
};
