import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { HealthState } from '@stateful-apps/backstage-plugin-common';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { startAlerts, untilIdle } from './__testUtils__/startAlerts';

const MINUTE = 60_000;

jest.setTimeout(60_000);

describe('alerts to owners', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  const logger = mockServices.logger.mock();
  let clock: ManualClock;
  let knex;
  let turnedOff: boolean;
  let report;
  let admins: string[];
  let sent: NotificationSendOptions[];
  let derived: string[];
  let send: () => Promise<void>;
  let replicas: Array<{ apps: AppStore; notifier: any }>;

  /** Starts another backend replica, or the same one after a restart. */
  async function start() {
    const apps = new AppStore(clock);
    const notifier = await startAlerts({
      store: apps,
      knex,
      reportOf: () => report,
      wasTurnedOff: async () => turnedOff,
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
        load: async () => {},
      },
      clock,
      logger,
    });
    replicas.push({ apps, notifier });
  }

  /** Shows all replicas the app in this state for the given time. */
  async function see(state: HealthState, ms: number, uid = 'first') {
    const view = makeView({ state, entityRefs: ['component:default/consul'] });
    for (const { apps } of replicas) {
      apps.put(view, makeStatefulSet({ uid }));
    }
    await wait(ms);
  }

  async function wait(ms: number) {
    for (let passed = 0; passed < ms; passed += MINUTE / 4) {
      await clock.advance(MINUTE / 4);
      await untilIdle(knex);
    }
  }

  /** Shows all replicas an owned app. */
  function show(changes: object, name = 'db', uid = name) {
    derived = ['group:default/shop'];
    for (const { apps } of replicas)
      apps.put(
        makeView({ name, entityRefs: [], ...changes }),
        makeStatefulSet({ uid }),
      );
  }

  async function restart() {
    await replicas.pop()!.notifier.stop();
    await start();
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
    [turnedOff, report] = [false, undefined];
    knex = await databases.init('SQLITE_3');
    await openDatabase(
      mockServices.database({ knex, migrations: { skip: false } }),
    );
    await start();
  });

  afterEach(() => Promise.all(replicas.map(it => it.notifier.stop())));

  it('notifies an owner who is derived after the incident began', async () => {
    replicas[0].apps.put(
      makeView({ state: 'needs-person', entityRefs: [] }),
      makeStatefulSet(),
    );
    await wait(5 * MINUTE);
    expect(sent).toEqual([]);
    derived = ['group:default/shop'];
    await wait(MINUTE);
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
    await restart();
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
    await restart();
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
    await restart();
    await see('needs-person', 10 * MINUTE);
    expect(sent).toHaveLength(1);
    await see('healthy', 2 * MINUTE);
    expect(titles()[1]).toMatch(/healthy again$/);
  });

  it('continues the alert of a recreated app', async () => {
    await see('needs-person', 2 * MINUTE);
    const { ref } = makeView();
    replicas[0].apps.remove(ref, 'deleted');
    await see('needs-person', 2 * MINUTE, 'second');
    expect(sent).toHaveLength(1);
    await see('healthy', 2 * MINUTE, 'second');
    expect(titles()[1]).toMatch(/healthy again$/);
    expect(sent[1].payload.scope).toBe(sent[0].payload.scope);
  });

  it('reports the recovery however long the problem lasted', async () => {
    await see('needs-person', 2 * MINUTE);
    const [{ notifier }] = replicas;
    await notifier.stop();
    await clock.advance(60 * 24 * 60 * MINUTE);
    await notifier.prune(new Date(clock.now() - MINUTE).toISOString());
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
    expect(await knex('alerts').where({ kind: 'status' })).toEqual([]);
    send = async () => {};
    await see('needs-person', 15 * MINUTE);
    expect(sent).toHaveLength(1);
  });

  it('sends one digest for many apps that fail together, and replaces it after the last', async () => {
    await start();
    const names = Array.from({ length: 200 }, (_, index) => `app-${index}`);
    for (const [index, name] of names.entries()) {
      show({ state: 'needs-person' }, name);
      if (index % 50 === 0) await wait(MINUTE / 2);
    }
    await wait(3 * MINUTE);
    for (const name of names.slice(1)) show({}, name);
    await wait(2 * MINUTE);
    expect(titles()).toEqual(['Your apps have 200 problems']);
    show({}, names[0]);
    await wait(2 * MINUTE);
    expect(sent[1].payload).toMatchObject({
      scope: sent[0].payload.scope,
      severity: 'low',
    });
    expect(sent).toHaveLength(2);
  });

  describe('of an app that was Protected', () => {
    const protection = (state, more = {}) => ({
      protection: { state, reason: 'Why.', ...more },
    });
    beforeEach(async () => {
      show(protection('protected'));
      await wait(MINUTE);
    });

    it('is sent once, also if the StatefulSet was replaced while no backend ran', async () => {
      await restart();
      show(protection('unprotected'), 'db', 'replaced');
      await wait(14 * MINUTE);
      expect(sent).toEqual([]);
      await wait(30 * MINUTE);
      show(protection('protected'), 'db', 'replaced');
      await wait(MINUTE);
      show(protection('local'), 'db', 'replaced');
      await wait(16 * MINUTE);
      expect(titles().map(it => it.replace('course/db on one ', ''))).toEqual([
        'is no longer protected',
        'is protected again',
        'is no longer protected',
      ]);
    });

    it('waits for the next run, and for no schedule that was turned off here', async () => {
      show(protection('unknown', { isPending: true }));
      await wait(60 * MINUTE);
      turnedOff = true;
      show(protection('unprotected'));
      await wait(30 * MINUTE);
      expect(sent).toEqual([]);
    });

    it('is left to the alert of the failing schedule, whose end says what remains', async () => {
      report = {
        noun: 'snapshot',
        status: { state: 'failed' },
        error: 'No quota.',
      };
      show(protection('failing'));
      await wait(30 * MINUTE);
      [report, turnedOff] = [undefined, true];
      show(protection('unprotected'));
      await wait(30 * MINUTE);
      expect(titles()).toEqual([
        'Snapshot of course/db on one failed',
        'course/db on one is now unprotected',
      ]);
    });
  });

  it('sends no alert for the backups that an outage prevents', async () => {
    report = { noun: 'backup', status: { state: 'overdue' } };
    show({ verdict: { state: 'needs-person', reason: 'QuorumLost' } });
    await wait(30 * MINUTE);
    expect(titles()).toEqual(['course/db on one requires action']);
  });

  it('sums up what an upgrade reveals in one digest', async () => {
    const blank = {
      told: '',
      state: 'delivered',
      scope: '',
      recipients: '[]',
      is_digest: false,
    };
    await knex('alerts').insert({
      kind: 'start',
      subject: 'upgrade',
      ...blank,
      at: '',
      seen_at: '',
      version: '',
    });
    await restart();
    const at = '2026-01-01T00:00:00Z';
    show(
      {
        verdict: { state: 'needs-person', reason: 'VolumeLost' },
        loss: { at },
      },
      'a',
    );
    show({ loss: { at, warning: 'Lost.' } }, 'b');
    await wait(3 * MINUTE);
    show({ protection: { state: 'local', survives: {} } }, 'c');
    show({ protection: { state: 'unprotected' } }, 'd');
    await wait(30 * MINUTE);
    expect(titles()).toEqual(['Your apps have 3 problems']);
  });

  it('sends one digest for the apps that an upgrade no longer calls Protected', async () => {
    const migration = require('../../migrations/20270110_b_velero_snapshots');
    for (const name of ['a', 'b', 'c'])
      show({ protection: { state: 'protected' } }, name);
    await wait(MINUTE);
    const app = { cluster: 'one', namespace: 'course', name: 'a' };
    await knex('known_apps').insert({ ...app, uid: 'a', record: '{}' });
    await migration.down(knex);
    await migration.up(knex);
    await restart();
    const tools = [{ name: 'CronJob dump', state: 'failing', reason: 'Gone.' }];
    show({ protection: { state: 'unknown', code: 'LocationUnknown' } }, 'a');
    await wait(2 * MINUTE);
    show({ protection: { state: 'failing', tools } }, 'b');
    show({ protection: { state: 'protected' } }, 'c');
    await wait(30 * MINUTE);
    expect(titles()).toEqual(['Your apps have 2 problems']);
  });
});
