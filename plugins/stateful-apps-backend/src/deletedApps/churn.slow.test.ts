import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { Knex } from 'knex';
import { ManualClock } from '../__testUtils__/ManualClock';
import { pod } from '../gateway/__testUtils__/objects';
import { isoTime } from '../lib/clock';
import { openDatabase } from '../lib/database/openDatabase';
import { untilIdle } from '../notifications/__testUtils__/startAlerts';
import { AlertTable } from '../notifications/AlertTable';
import { Outbox } from '../notifications/Outbox';
import { DefaultClusterStore } from '../watch/store/DefaultClusterStore';
import { DeletedApps } from './DeletedApps';
import { DeletionAlerts } from './DeletionAlerts';
import { KnownApps } from './KnownApps';

jest.setTimeout(120_000);

const MINUTE_MS = 60_000;
const OWNER = 'group:default/shop';
const databases = TestDatabases.create({ disableDocker: true });

describe.each(databases.eachSupportedId())('deleted apps in %s', id => {
  let knex: Knex;
  let clock: ManualClock;
  let store: DefaultClusterStore;
  let sent: NotificationSendOptions[];
  const titles = () => sent.map(it => it.payload.title);

  beforeEach(async () => {
    knex = await databases.init(id);
    await openDatabase(
      mockServices.database({ knex, migrations: { skip: false } }),
    );
    clock = new ManualClock();
    sent = [];
    store = new DefaultClusterStore();
  });

  async function recordDeletions(names: string[], last: object = {}) {
    const at = isoTime(clock);
    const record = JSON.stringify({
      createdAt: at,
      labels: {},
      owners: [OWNER],
      claims: [],
      hadData: true,
      ...last,
    });
    const rows = names.map(name => ({
      cluster: 'east',
      namespace: name,
      name: 'db',
      uid: name,
      record,
      deleted_at: at,
    }));
    await knex.batchInsert('known_apps', rows, 100);
  }

  /** One round of a backend that has just started, two minutes later. */
  async function round(
    send = async (it: NotificationSendOptions) => void sent.push(it),
  ) {
    await clock.advance(2 * MINUTE_MS - 1);
    const watcher = {
      store,
      freshness: () => [{ resource: 'pods', state: 'live' }],
    };
    const options: any = {
      knex,
      clock,
      logger: mockServices.logger.mock(),
      store: new Map(),
      fleet: { clusters: () => new Map([['east', { watcher }]]) },
      clusters: { isDeleted: () => true },
      owners: {
        recipientsFor: async (entityRefs: string[]) => ({ entityRefs }),
      },
      recreations: { absentApp: async () => undefined },
      timelines: { list: async () => ({ items: [] }) },
      notifications: { send },
      table: new AlertTable(knex),
      delayMs: MINUTE_MS,
    };
    options.known = await KnownApps.load(options);
    options.deleted = new DeletedApps(options);
    const source = new DeletionAlerts(options);
    // A stopped backend has no timers.
    const outbox = new Outbox({
      ...options,
      clock: {
        now: () => clock.now(),
        elapsed: () => clock.elapsed(),
        after: () => () => {},
      },
    });
    outbox.add(source);
    await source.sweep();
    await outbox.start();
    // A stop ends the round.
    await untilIdle(knex);
    await outbox.stop();
    await source.sweep();
  }

  it('give an owner a few digests, and each long-lived app its own notification', async () => {
    const old = new Date(clock.now() - 8 * 24 * 60 * MINUTE_MS).toISOString();
    for (let wave = 0; wave < 12; wave += 1) {
      await recordDeletions(
        Array.from({ length: 25 }, (_, i) => `pr-${wave}-${i}`),
      );
      if (wave === 5) await recordDeletions(['prod'], { createdAt: old });
      if (wave === 6) await recordDeletions(['kept'], { claimsSince: old });
      if (wave === 7)
        await recordDeletions(['shared'], {
          owners: [OWNER, 'user:default/ann'],
        });
      await round();
    }
    await clock.advance(6 * 60 * MINUTE_MS);
    await round();
    expect(titles()).toEqual([
      '25 apps were deleted',
      '25 apps were deleted',
      'prod/db on east was deleted',
      'kept/db on east was deleted',
      'shared/db on east was deleted',
      '201 apps were deleted',
      '50 apps were deleted',
    ]);
    expect(sent[4].recipients).toMatchObject({
      entityRef: ['user:default/ann'],
    });
    expect(await knex('known_apps').whereNull('settled_at')).toEqual([]);
  });

  it('are reported by another backend if one stops while it sends', async () => {
    await recordDeletions(['a']);
    await new Promise<void>(resolve => {
      void round(() => new Promise(() => resolve()));
    });
    await round();
    expect(sent).toEqual([]);
    await round();
    await round();
    expect(titles()).toEqual(['a/db on east was deleted']);
  });

  it('are not reported while a pod that they own runs', async () => {
    await recordDeletions(['a'], { setUid: 'db-uid' });
    const running = projectObject('pods', pod('db', 0, { namespace: 'a' }))!;
    store.put('pods', running, undefined);
    await round();
    expect(sent).toEqual([]);
    store.drop('pods', running);
    await round();
    expect(sent).toHaveLength(1);
  });

  it('are reported after a notification has failed', async () => {
    await recordDeletions(['a']);
    await round(() => Promise.reject(new Error('Unavailable.')));
    await round();
    expect(titles()).toEqual(['a/db on east was deleted']);
  });
});
