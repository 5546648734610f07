import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { openDatabase } from '../lib/database/openDatabase';

const migration = require('../../migrations/20270108_alerts');
const alertApps = require('../../migrations/20270110_d_alert_apps');

const databases = TestDatabases.create({ disableDocker: true });
const AT = '2027-01-06T09:00:00.000Z';
const SHOP = 'group:default/shop';
const APP = { cluster: 'one', namespace: 'shop', name: 'db' };

it.each(databases.eachSupportedId())(
  'keeps the scope and the recipients of every open alert of 0.10.0, in %p',
  async id => {
    const knex = await databases.init(id);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    await migration.down(knex);
    const rows = {
      known_apps: { ...APP, uid: 'u', record: '{}' },
      verdict_notices: {
        ...APP,
        uid: 'u',
        at: AT,
        incident: AT,
        told: 'needs-person AllLost nobody',
      },
      incident_recipients: {
        scope: `one/shop/db:${AT}`,
        recipient: SHOP,
        at: AT,
      },
      backup_states: {
        cluster: 'one',
        set_uid: 'u',
        updated_at: AT,
        notified: 'failed',
        notified_at: AT,
      },
      admin_alerts: [
        'once first-start',
        'once missing-backup-store',
        'data u one/shop/db',
      ].map(subject => ({ subject, sent_at: AT })),
      told_deletions: {
        ...APP,
        uid: 'v',
        recipient: SHOP,
        state: 'sent',
        at: AT,
        scope: 'gone',
        is_digest: false,
      },
    };
    for (const [table, row] of Object.entries(rows))
      await knex(table).insert(row);
    await migration.up(knex);
    expect(await knex('alerts').orderBy('kind')).toMatchObject([
      { kind: 'admin-data', subject: 'one u', scope: `unowned:${AT}` },
      {
        kind: 'deletion',
        subject: `one v ${SHOP}`,
        told: 'one/shop/db',
        scope: 'gone',
      },
      { kind: 'schedule', subject: 'one u', scope: `one/shop/db:backup:${AT}` },
      {
        kind: 'setup',
        subject: 'missing-backup-store',
        scope: 'missing-backup-store',
      },
      { kind: 'start', subject: 'upgrade' },
      {
        kind: 'status',
        told: 'needs-person AllLost',
        state: 'nobody',
        recipients: `["${SHOP}"]`,
      },
    ]);
  },
);

it.each(databases.eachSupportedId())(
  'names the app of every open alert of 0.11.0, in %p',
  async id => {
    const knex = await databases.init(id);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    await alertApps.down(knex);
    await knex('known_apps').insert({ ...APP, uid: 'u', record: '{}' });
    const row = {
      ...{ kind: 'status', told: 'x', state: 'delivered', recipients: '[]' },
      ...{ at: AT, seen_at: AT, version: '', scope: `one/shop/first:${AT}` },
    };
    await knex('alerts').insert([
      { ...row, subject: 'one u', is_digest: true },
      { ...row, subject: 'one v', is_digest: false },
      { ...row, subject: 'one w', is_digest: true },
    ]);
    await alertApps.up(knex);
    expect(await knex('alerts').orderBy('subject').pluck('app')).toEqual([
      'one/shop/db',
      'one/shop/first',
      null,
    ]);
  },
);
