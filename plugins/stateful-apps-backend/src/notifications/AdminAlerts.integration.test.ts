import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { createAppAccess } from '../auth/createAppAccess';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { startAlerts, untilIdle } from './__testUtils__/startAlerts';
import { MISSING_STORE } from './AdminAlerts';

jest.setTimeout(60_000);

const OPS = 'group:default/ops';
const TICK_MS = 15_000;
const status = (state, reason) => ({ verdict: { state, reason } });
const LOST = status('needs-person', 'QuorumLost');
const FAILING = { backup: { state: 'failed' } };
const databases = TestDatabases.create({ disableDocker: true });

describe.each(databases.eachSupportedId())(
  'alerts to administrators in %p',
  id => {
    let knex;
    let clock;
    let apps;
    let replicas;
    /** Of the administrators' group. `undefined` while the catalog is down. */
    let members;
    const send = jest.fn();
    const payloads = () =>
      send.mock.calls.flatMap(([it]) =>
        it.recipients.entityRef[0] === OPS ? it.payload : [],
      );

    async function getEntitiesByRefs(request) {
      if (!members) throw new Error('The catalog is down.');
      const relations = members.map(targetRef => ({
        type: 'hasMember',
        targetRef,
      }));
      const entities = [
        { kind: 'Group', metadata: { name: 'ops' }, relations },
      ];
      return catalogServiceMock({ entities }).getEntitiesByRefs(request);
    }

    /** Replaces the running backends with two new ones. */
    async function restart(settings = {}, prepare?) {
      for (const { stop } of replicas) await stop();
      const started = [1, 2].map(() => {
        const shared = {
          ...{ knex, clock, apps, store: apps, notifications: { send } },
          logger: mockServices.logger.mock(),
          config: mockServices.rootConfig({
            data: {
              statefulApps: { access: { adminGroups: 'ops' }, ...settings },
            },
          }),
        };
        const { owners } = createAppAccess({
          ...shared,
          settings: { clusters: new Map() },
          catalog: { getEntitiesByRefs },
          auth: mockServices.auth(),
          permissionsRegistry: mockServices.permissionsRegistry.mock({
            getPermissionRuleset: () => ({ getRuleByName: jest.fn() }),
          }),
        });
        return startAlerts({ ...shared, owners }, prepare);
      });
      replicas = await Promise.all(started);
    }

    function show(name, changes = {}, annotations = {}) {
      apps.put(
        makeView({ name, ...changes }),
        makeStatefulSet({ uid: name, annotations }),
      );
    }

    async function wait(minutes) {
      for (let ms = 0; ms < minutes * 60_000; ms += TICK_MS) {
        await clock.advance(TICK_MS);
        await untilIdle(knex);
      }
    }

    beforeAll(async () => {
      knex = await openDatabase(
        mockServices.database({
          knex: await databases.init(id),
          migrations: {},
        }),
      );
    });
    beforeEach(async () => {
      await knex('alerts').delete();
      send.mockReset().mockResolvedValue(undefined);
      clock = new ManualClock();
      [apps, replicas, members] = [
        new AppStore(clock),
        [],
        ['user:default/ada'],
      ];
      await restart();
    });
    afterEach(() => Promise.all(replicas.map(it => it.stop())));

    it('sum up the problems of the first minutes in one digest', async () => {
      show('a', LOST);
      await wait(3);
      show('b', FAILING);
      await wait(5);
      await restart();
      await wait(8);

      expect(send.mock.calls).toEqual([
        [
          {
            recipients: { type: 'entity', entityRef: [OPS] },
            payload: {
              title: '2 apps without an owner require action',
              description:
                'Lost quorum: course/a on one. Failing backups: course/b on one.',
              severity: 'high',
              topic: 'verdict',
              link: '/stateful-apps',
              scope: expect.any(String),
            },
          },
        ],
      ]);
    });

    it('are sent once per installation, in place of those about each backup', async () => {
      show('a', FAILING);
      for (let starts = 0; starts < 2; starts++) {
        await restart({}, it =>
          it.adminAlerts.report(MISSING_STORE, { title: 'No store' }),
        );
        await wait(8);
        await replicas[0].prune('2099');
      }
      expect(payloads()).toMatchObject([
        { title: 'No store', topic: 'backup' },
      ]);
      show('a');
      await restart();
      await wait(2);
      const [alert, end] = payloads();
      expect(end).toMatchObject({ scope: alert.scope, severity: 'low' });
    });

    describe('after the first minutes', () => {
      beforeEach(() => wait(6));

      it.each([
        ['Lost quorum', status('needs-person', 'QuorumAway')],
        ['Lost quorum', status('needs-person', 'NoLeader')],
        ['Lost data', status('needs-person', 'RecreatedEmpty')],
        [
          'An unavailable or deleted volume',
          status('needs-person', 'VolumeUnavailable'),
        ],
        ['Failing backups', { backup: { state: 'overdue' } }],
        [
          'A sharp drop in keys',
          { backup: { missingData: { reason: 'KeysDropped' } } },
        ],
        [
          'An expiring certificate',
          { certificateExpiresAt: '2026-12-02T00:00:00Z' },
        ],
        ['Lost quorum', { ...LOST, entityRefs: ['component:default/missing'] }],
      ])('report %s: %j', async (title, problem) => {
        show('a', problem);
        await wait(0.75);
        expect(payloads()).toEqual([]);
        await wait(0.75);
        expect(payloads()).toMatchObject([
          {
            description: `${title}: course/a on one.`,
            link: '/stateful-apps/one/course/a',
          },
        ]);
      });

      it('omit owned apps, lesser problems and short ones', async () => {
        show('owned', LOST, { 'stateful-apps.io/expected-owner': 'shop' });
        show('crashing', status('needs-person', 'CrashLoopBackOff'));
        show('healing', status('healing', 'QuorumAway'));
        show('short', LOST);
        await wait(0.75);
        show('short');
        await wait(10);
        expect(payloads()).toEqual([]);
      });

      it('report lost data of an owned app too', async () => {
        show('a', status('needs-person', 'VolumeLost'), {
          'stateful-apps.io/expected-owner': 'shop',
        });
        await wait(5);
        expect(payloads()).toMatchObject([
          { title: 'course/a on one has lost data' },
        ]);
      });

      it('leave out an administrator who gets the loss as its owner', async () => {
        members = ['user:default/ada', 'user:default/bob'];
        const owner = { 'stateful-apps.io/expected-owner': 'user:ada' };
        show('a', status('needs-person', 'VolumeLost'), owner);
        await wait(2);
        show('a', {}, owner);
        await wait(2);
        const toAdmins = { entityRef: [OPS], excludeEntityRef: [members[0]] };
        const toOwner = { entityRef: [members[0]] };
        expect(send.mock.calls.map(([it]) => it.recipients)).toMatchObject([
          ...[toOwner, toAdmins],
          ...[toOwner, toAdmins],
        ]);
      });

      it('are not sent if notifications are disabled', async () => {
        await restart({ notifications: { enabled: false } });
        show('a', LOST);
        await wait(5);
        expect(send).not.toHaveBeenCalled();
      });

      it('group an outage of 600 apps that spreads over two minutes', async () => {
        for (let index = 0; index < 600; index++) {
          show(`app-${index}`, LOST);
          if (index % 150 === 0) await wait(0.5);
        }
        await wait(3);
        expect(payloads()).toMatchObject([
          {
            title: '600 apps without an owner require action',
            description: expect.stringMatching(/ and 580 more\.$/),
          },
        ]);
      });

      it('hold further failing backups for hours, but no lost quorum', async () => {
        for (const name of ['a', 'b', 'c']) {
          show(name, FAILING);
          await wait(10);
        }
        expect(send).toHaveBeenCalledTimes(1);
        show('d', LOST);
        await wait(2);
        show('e', FAILING);
        await wait(358);
        expect(send).toHaveBeenCalledTimes(2);
        await wait(3);
        expect(payloads().map(it => it.description)).toEqual([
          'Failing backups: course/a on one.',
          'Lost quorum: course/d on one. Failing backups: course/b on one, course/c on one.',
          'Failing backups: course/e on one.',
        ]);
      });

      it('are replaced once every problem is known to be over, and can return', async () => {
        show('a', LOST);
        show('b', LOST);
        await wait(2);
        show('a');
        show('b', status('unknown', 'Unreadable'));
        await wait(5);
        show('b', LOST);
        await wait(5);
        expect(send).toHaveBeenCalledTimes(1);

        show('b');
        await wait(2);
        show('a', LOST);
        await wait(2);
        const [alert, recovery, next] = payloads();
        expect(send).toHaveBeenCalledTimes(3);
        expect(recovery).toMatchObject({ scope: alert.scope, severity: 'low' });
        expect(next.scope).not.toBe(alert.scope);
      });

      it('still say after a recovery that data was lost', async () => {
        show('a', status('needs-person', 'AllLost'));
        await wait(2);
        show('a');
        await wait(2);
        expect(payloads()[1].title).toBe(
          'The reported problems have ended for course/a on one, but data was lost',
        );
      });

      it('wait for the catalog, a member and the inbox', async () => {
        members = undefined;
        show('a', LOST);
        await wait(3);
        members = [];
        await wait(3);
        expect(send).not.toHaveBeenCalled();
        send.mockRejectedValueOnce(new Error('The inbox is down.'));
        members = ['user:default/ada'];
        await wait(5);
        expect(send).toHaveBeenCalledTimes(2);
      });

      it('are forgotten with their app', async () => {
        show('a', LOST);
        show('b', LOST);
        await wait(2);
        apps.remove(makeView({ name: 'a' }).ref, 'Deleted.');
        await wait(1);
        await replicas[0].prune(new Date(clock.now()).toISOString());
        expect(
          await knex('alerts').orderBy('subject').pluck('subject'),
        ).toEqual(['first', 'one b']);
      });
    });
  },
);
