import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { HealthState } from '@stateful-apps/backstage-plugin-common';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { DatabaseNoticeStore } from './DatabaseNoticeStore';
import { IncidentRecipients } from './IncidentRecipients';
import { NoticeRetention, NoticeStore } from './NoticeStore';
import { OwnerNotifier } from './OwnerNotifier';

const MINUTE = 60_000;

jest.setTimeout(60_000);

describe('OwnerNotifier', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  const logger = mockServices.logger.mock();
  let clock: ManualClock;
  let store: NoticeStore;
  let incidents: IncidentRecipients;
  let admins: string[];
  let sent: NotificationSendOptions[];
  let derived: string[];
  let send: () => Promise<void>;
  let replicas: Array<{ apps: AppStore; notifier: OwnerNotifier }>;

  /** Starts another backend replica, or the same one after a restart. */
  async function start() {
    const apps = new AppStore(clock);
    const notifier = new OwnerNotifier({
      apps,
      store,
      incidents,
      notifications: {
        async send(notification) {
          await send();
          sent.push(notification);
        },
      },
      owners: {
        recipientsOf: async ({ view }) => ({
          entityRefs: [...view.entityRefs, ...derived, ...admins],
          reach: 'owners',
        }),
        of: () => derived,
      },
      clock,
      logger,
      delayMs: MINUTE,
    });
    await notifier.start();
    replicas.push({ apps, notifier });
  }

  /** Shows all replicas the app in this state for the given time. */
  async function see(state: HealthState, ms: number, uid = 'first') {
    const view = makeView({ state, entityRefs: ['component:default/consul'] });
    for (const { apps } of replicas) {
      apps.put(view, makeStatefulSet({ uid }));
    }
    // The database answers in real time.
    for (let passed = 0; passed < ms; passed += MINUTE / 2) {
      await clock.advance(MINUTE / 2);
      await new Promise(resolve => setTimeout(resolve, 20));
    }
  }

  const titles = () => sent.map(({ payload }) => payload.title);

  beforeEach(async () => {
    jest.clearAllMocks();
    clock = new ManualClock();
    sent = [];
    derived = [];
    admins = [];
    send = async () => {};
    replicas = [];
    const knex = await databases.init('SQLITE_3');
    store = new DatabaseNoticeStore(
      await openDatabase(
        mockServices.database({ knex, migrations: { skip: false } }),
      ),
    );
    incidents = new IncidentRecipients(knex, clock);
    await start();
  });

  afterEach(() => {
    for (const { notifier } of replicas) notifier.stop();
  });

  it('notifies an owner who is derived after the incident began', async () => {
    replicas[0].apps.put(
      makeView({ state: 'needs-person', entityRefs: [] }),
      makeStatefulSet(),
    );
    await clock.advance(5 * MINUTE);
    expect(sent).toEqual([]);
    derived = ['group:default/shop'];
    const isSent = new Promise<void>(resolve => {
      send = async () => resolve();
    });
    await clock.advance(MINUTE);
    await isSent;
    await clock.advance(1);
    expect(sent).toMatchObject([{ recipients: { entityRef: derived } }]);
  });

  it('notifies once across replicas, in one scope, until the app recovers', async () => {
    await start();
    await see('healthy', MINUTE);
    await see('needs-person', 10 * MINUTE);
    expect(sent).toEqual([
      {
        recipients: {
          type: 'entity',
          entityRef: ['component:default/consul'],
        },
        payload: {
          title: 'course/consul on one requires action',
          description: 'How it is.',
          severity: 'high',
          link: '/catalog/default/component/consul/stateful?app=one%2Fcourse%2Fconsul',
          topic: 'verdict',
          scope: expect.stringMatching(/^one\/course\/consul:./),
        },
      },
    ]);
    await see('healthy', 10 * MINUTE);
    expect(titles()).toEqual([
      'course/consul on one requires action',
      'course/consul on one is healthy again',
    ]);
    expect(new Set(sent.map(({ payload }) => payload.scope)).size).toBe(1);
  });

  it('sends the recovery, and nothing else, to former recipients too', async () => {
    derived = ['group:default/former'];
    admins = ['group:default/admins'];
    await see('needs-person', 2 * MINUTE);
    replicas.pop()!.notifier.stop();
    await start();
    derived = ['group:default/present'];
    admins = [];
    await see('healthy', 2 * MINUTE);
    await see('needs-person', 2 * MINUTE);
    const present = ['component:default/consul', ...derived];
    expect(sent.slice(1).map(it => it.recipients)).toMatchObject([
      {
        entityRef: [...present, 'group:default/admins', 'group:default/former'],
      },
      { entityRef: present },
    ]);
  });

  it('gives each incident its own scope, also across a restart', async () => {
    await see('needs-person', 2 * MINUTE);
    replicas.pop()!.notifier.stop();
    await start();
    await see('healthy', 2 * MINUTE);
    await see('needs-person', 2 * MINUTE);
    const [first, recovery, second] = sent.map(it => it.payload.scope);
    expect(sent).toHaveLength(3);
    expect(recovery).toBe(first);
    expect(second).not.toBe(first);
  });

  it('retries soon after a single failure, and gives no advice to install', async () => {
    send = jest
      .fn()
      .mockRejectedValueOnce(new Error('Request failed with status 503'));
    await see('needs-person', 2.5 * MINUTE);
    expect(sent).toHaveLength(1);
    expect(logger.warn.mock.calls[0][0]).not.toContain('Install');
  });

  it('ignores a problem that ends within a minute', async () => {
    for (let blip = 0; blip < 5; blip += 1) {
      await see('healthy', 2 * MINUTE);
      await see('needs-person', MINUTE / 2);
    }
    await see('healthy', 5 * MINUTE);
    expect(sent).toEqual([]);
  });

  it('does not repeat a notice after a restart, but reports the recovery', async () => {
    await see('needs-person', 2 * MINUTE);
    replicas.pop()!.notifier.stop();
    await start();
    await see('needs-person', 10 * MINUTE);
    expect(sent).toHaveLength(1);
    await see('healthy', 2 * MINUTE);
    expect(titles()[1]).toMatch(/healthy again$/);
  });

  it('notifies again for a recreated app', async () => {
    await see('needs-person', 2 * MINUTE);
    const { ref } = makeView();
    replicas[0].apps.remove(ref, 'deleted');
    await see('needs-person', 2 * MINUTE, 'second');
    expect(sent).toHaveLength(2);
    await see('healthy', 2 * MINUTE, 'second');
    expect(titles()[2]).toMatch(/healthy again$/);
  });

  it('reports the recovery however long the problem lasted', async () => {
    await see('needs-person', 2 * MINUTE);
    await clock.advance(60 * 24 * 60 * MINUTE);
    const [{ apps, notifier }] = replicas;
    const retention = new NoticeRetention({ apps, store, clock });
    await retention.prune(new Date(clock.now() - MINUTE).toISOString());
    notifier.stop();
    replicas = [];
    await start();
    await see('needs-person', 2 * MINUTE);
    expect(sent).toHaveLength(1);
    await see('healthy', 2 * MINUTE);
    expect(titles()[1]).toMatch(/healthy again$/);
  });

  it('does not notify for an app that has been unknown since startup', async () => {
    await see('unknown', 60 * MINUTE);
    expect(sent).toEqual([]);
    await see('healthy', MINUTE);
    await see('unknown', 6 * MINUTE);
    expect(titles()).toEqual(['course/consul on one has an unknown status']);
  });

  it('retries a failed notification and logs one warning', async () => {
    send = () => Promise.reject(new Error('Request failed with status 404'));
    await see('needs-person', 25 * MINUTE);
    expect(logger.warn).toHaveBeenCalledTimes(1);
    expect(logger.warn.mock.calls[0][0]).toMatch(
      /Install @backstage\/plugin-notifications-backend/,
    );
    expect(await store.load()).toEqual(new Map());
    send = async () => {};
    await see('needs-person', 15 * MINUTE);
    expect(sent).toHaveLength(1);
  });
});
