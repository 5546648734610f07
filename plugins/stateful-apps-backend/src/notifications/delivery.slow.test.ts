import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { createAppAccess } from '../auth/createAppAccess';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { startAlerts, untilIdle } from './__testUtils__/startAlerts';

const migration = require('../../migrations/20270108_alerts');
const alertApps = require('../../migrations/20270110_d_alert_apps');

jest.setTimeout(120_000);

const [SHOP, OPS] = ['group:default/shop', 'group:default/ops'];
const AT = '2026-11-22T09:00:00.000Z';
const EXPIRY = '2026-12-02T00:00:00Z';
const TICK_MS = 20_000;
const { ref, verdict } = makeView({ state: 'needs-person' });
const SET = { cluster: ref.cluster, set_uid: 'set', updated_at: AT };

/** For each alert: what causes it, and the row with which release 0.7.0 recorded it as sent. */
const ALERTS = Object.entries({
  status: {
    state: 'needs-person',
    table: 'verdict_notices',
    row: { ...ref, uid: 'set', at: AT, told: `needs-person ${verdict.reason}` },
  },
  certificate: {
    certificateExpiresAt: EXPIRY,
    table: 'certificate_notices',
    row: { ...ref, expires_at: EXPIRY },
  },
  'failed backup': {
    backup: { state: 'failed' },
    table: 'backup_states',
    row: { ...SET, notified: 'failed', notified_at: AT },
  },
  'overdue backup': {
    backup: { state: 'overdue' },
    table: 'backup_states',
    row: { ...SET, notified: 'overdue', notified_at: AT },
  },
  'drop in keys': {
    backup: { state: 'ok', missingData: { reason: 'KeysDropped', since: AT } },
    table: 'backup_states',
    row: { ...SET, notified_drop: AT },
  },
});

const databases = TestDatabases.create({ disableDocker: true });

describe.each(databases.eachSupportedId())('alerts in %p', id => {
  let knex;
  let clock;
  let backends;
  let problem;
  let owner;
  /** The groups with a member. `undefined` while the catalog is down. */
  let staffed;
  const send = jest.fn();
  const recipients = () =>
    send.mock.calls.map(it => it[0].recipients.entityRef);

  async function getEntitiesByRefs(request) {
    if (!staffed) throw new Error('The catalog is down.');
    const entities = ['shop', 'ops', 'heirs'].map(name => ({
      kind: 'Group',
      metadata: { name },
      relations: staffed.includes(name)
        ? [{ type: 'hasMember', targetRef: 'user:default/member' }]
        : [],
    }));
    return catalogServiceMock({ entities }).getEntitiesByRefs(request);
  }

  async function startBackend() {
    const apps = new AppStore(clock);
    const shared = {
      ...{ knex, clock, apps, notifications: { send } },
      logger: mockServices.logger.mock(),
      config: mockServices.rootConfig({
        data: { statefulApps: { access: { adminGroups: ['ops'] } } },
      }),
      settings: { clusters: new Map() },
    };
    const { owners } = createAppAccess({
      ...shared,
      store: apps,
      catalog: { getEntitiesByRefs },
      auth: mockServices.auth(),
      permissionsRegistry: mockServices.permissionsRegistry.mock({
        getPermissionRuleset: () => ({ getRuleByName: jest.fn() }),
      }),
    });
    const reportOf = () => ({
      noun: 'backup',
      status: problem.backup ?? { state: 'ok' },
    });
    const { stop } = await startAlerts({
      ...shared,
      owners,
      store: apps,
      reportOf,
    });
    return {
      stop,
      async probe() {
        const { state = 'healthy', certificateExpiresAt } = problem;
        const view = makeView({ state, entityRefs: [] });
        const annotations = { 'stateful-apps.io/expected-owner': owner };
        apps.put(
          { ...view, certificateExpiresAt, timeline: clock.elapsed() },
          makeStatefulSet({ uid: 'set', annotations }),
        );
      },
    };
  }

  /** Replaces the running backends with two new ones. */
  async function restart() {
    for (const backend of backends) await backend.stop();
    backends = [await startBackend(), await startBackend()];
  }

  /** Lets the delay, a recheck and a first retry pass. */
  async function wait(minutes = 2) {
    for (let ms = 0; ms < minutes * 60_000; ms += TICK_MS) {
      await Promise.all(backends.map(it => it.probe()));
      await untilIdle(knex);
      await clock.advance(TICK_MS);
      await untilIdle(knex);
    }
  }

  beforeAll(async () => {
    knex = await openDatabase(
      mockServices.database({ knex: await databases.init(id), migrations: {} }),
    );
  });

  describe.each(ALERTS)('about a %s', (_, alert) => {
    beforeEach(async () => {
      for (const [, { table }] of ALERTS) await knex(table).delete();
      await knex('alerts').delete();
      send.mockReset();
      clock = new ManualClock();
      [backends, problem, owner, staffed] = [[], alert, 'shop', []];
      await restart();
    });

    afterEach(() => Promise.all(backends.map(it => it.stop())));

    it.each([
      ['the owner gets a member', 'shop', 'shop', [SHOP]],
      ['the owner is corrected', 'heirs', 'heirs', ['group:default/heirs']],
      ['the administrators get a member', 'shop', 'ops', [SHOP, OPS]],
    ])('are sent once more when %s', async (_when, named, group, expected) => {
      await wait();
      await restart();
      await wait();
      expect(recipients()).toEqual([[SHOP, OPS]]);
      [owner, staffed] = [named, [group]];
      await wait();
      await restart();
      await wait();
      expect(recipients()).toEqual([[SHOP, OPS], expected]);
      const [[first], [second]] = send.mock.calls;
      expect(second.payload).toEqual(first.payload);
    });

    it('are not repeated once the administrators have them', async () => {
      staffed = ['ops'];
      await wait();
      staffed = ['shop'];
      await wait();
      expect(recipients()).toEqual([[SHOP, OPS]]);
    });

    it('are not repeated after the problem has ended', async () => {
      await wait();
      problem = {};
      await wait();
      send.mockClear();
      staffed = ['shop'];
      await wait();
      expect(send).not.toHaveBeenCalled();
    });

    it('stay pending through a catalog outage and a failed attempt', async () => {
      await wait();
      staffed = undefined;
      await wait();
      expect(send).toHaveBeenCalledTimes(1);
      send.mockRejectedValueOnce(new Error('The inbox is down.'));
      staffed = ['shop'];
      await wait(4);
      expect(recipients()).toEqual([[SHOP, OPS], [SHOP], [SHOP]]);
    });

    it.each([
      [['shop', 'ops'], [[SHOP]]],
      [['ops'], [[SHOP], [SHOP, OPS]]],
      [[], [[SHOP]]],
    ])(
      'await a silent catalog, which has members in %j',
      async (groups, expected) => {
        staffed = undefined;
        await wait();
        await restart();
        staffed = groups;
        await wait();
        expect(recipients()).toEqual(expected);
        staffed = ['shop'];
        await wait();
        expect(send).toHaveBeenCalledTimes(groups.includes('shop') ? 1 : 2);
      },
    );

    it('are not repeated after an upgrade', async () => {
      for (const backend of backends) await backend.stop();
      await migration.down(knex);
      await knex(alert.table).insert(alert.row);
      await migration.up(knex);
      await alertApps.up(knex);
      await restart();
      await wait();
      staffed = ['shop'];
      await wait();
      expect(send).not.toHaveBeenCalled();
    });
  });
});
