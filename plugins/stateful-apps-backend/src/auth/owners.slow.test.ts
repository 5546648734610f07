import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { readCreateSettings } from '../create/settings';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { createAppAccess } from './createAppAccess';

const TEAM = 'group:default/team';
const OTHERS = 'group:default/others';
const entityRef = 'component:default/consul';
const MINUTE = 60_000;

jest.setTimeout(120_000);

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

async function prepare(gracePeriod?: string) {
  const knex = await openDatabase(
    mockServices.database({
      knex: await databases.init('SQLITE_3'),
      migrations: {},
    }),
  );
  const clock = new ManualClock();
  const logger = mockServices.logger.mock();
  const catalog = catalogServiceMock.mock();
  const config = mockServices.rootConfig({
    data: { statefulApps: { ownership: { gracePeriod } } },
  });
  const store = new AppStore(clock);
  const view = makeView({ entityRefs: [entityRef] });
  const deploy = (annotations = {}, uid = 'set') =>
    store.put(view, makeStatefulSet({ uid, annotations }));
  const replica = () =>
    createAppAccess({
      ...{ knex, clock, logger, catalog, config, store },
      settings: readCreateSettings(config),
      auth: mockServices.auth(),
      userInfo: mockServices.userInfo(),
      permissions: mockServices.permissions.mock(),
      permissionsRegistry: mockServices.permissionsRegistry.mock({
        getPermissionRuleset: () => ({ getRuleByName: jest.fn() }),
      }),
    }).owners;
  const first = replica();
  const answer = (entity?: any) =>
    catalog.getEntitiesByRefs.mockResolvedValue({ items: [entity] });
  deploy();
  answer();
  return {
    ...{ clock, logger, catalog, deploy, replica, first },
    unregister: () => answer(),
    register: (owner: string, uid: string, location = 'url:team') =>
      answer({
        metadata: {
          uid,
          annotations: { 'backstage.io/managed-by-location': location },
        },
        relations: [{ type: 'ownedBy', targetRef: owner }],
      }),
    async ownersAfter(minutes: number, owners = first) {
      await clock.advance(minutes * MINUTE);
      await owners.load(store.records());
      return owners.of(store.get(view.ref));
    },
    ownersOfLeft: () => replica().ofLeftovers(view.ref, { entityRef }),
    notified: async () =>
      (await first.recipientsOf(store.get(view.ref)!)).entityRefs,
  };
}

describe('the owners of a StatefulSet that names an entity', () => {
  it('exclude those who register it late, until the StatefulSet names them', async () => {
    const app = await prepare();
    await app.ownersAfter(0);
    await app.ownersAfter(10);
    app.register(OTHERS, 'late');
    expect(await app.ownersAfter(1)).toEqual([]);
    expect(await app.ownersAfter(1)).toEqual([]);
    expect(app.logger.warn.mock.calls).toEqual([
      [expect.stringContaining('stateful-apps.io/expected-owner')],
    ]);
    expect(await app.ownersAfter(0, app.replica())).toEqual([]);
    expect(await app.ownersOfLeft()).toEqual([]);
    expect(await app.notified()).toEqual([]);

    app.deploy({ 'stateful-apps.io/expected-owner': 'team' });
    expect(await app.ownersAfter(0)).toEqual([TEAM]);
    expect(await app.ownersOfLeft()).toEqual([TEAM]);
    expect(await app.notified()).toEqual([TEAM]);
    app.deploy();
    expect(await app.ownersAfter(0)).toEqual([OTHERS]);
  });

  it('follow an entity that appears in the grace period, and its spec.owner', async () => {
    const app = await prepare();
    await app.ownersAfter(0);
    await app.ownersAfter(9);
    app.register(TEAM, 'a');
    expect(await app.ownersAfter(1)).toEqual([TEAM]);
    expect(await app.notified()).toEqual([entityRef]);
    app.register(OTHERS, 'a');
    expect(await app.ownersOfLeft()).toEqual([OTHERS]);
    expect(await app.ownersAfter(1)).toEqual([OTHERS]);
  });

  it('are checked in the background, and the grace period can be zero', async () => {
    const app = await prepare('0s');
    const load = jest.spyOn(app.first, 'load');
    const stop = app.first.watch(app.clock);
    await app.clock.advance(MINUTE);
    stop();
    await load.mock.results[0].value;
    app.register(OTHERS, 'late');
    expect(await app.ownersAfter(0, app.replica())).toEqual([]);
  });

  it('survive a catalog outage and a catalog rebuild', async () => {
    const app = await prepare('0s');
    app.catalog.getEntitiesByRefs.mockRejectedValue(new Error('down'));
    await app.ownersAfter(60);
    await expect(app.notified()).rejects.toThrow(entityRef);
    app.register(TEAM, 'a');
    expect(await app.ownersAfter(60)).toEqual([TEAM]);
    app.unregister();
    expect(await app.ownersAfter(60)).toEqual([]);
    app.register(TEAM, 'b');
    expect(await app.ownersAfter(60)).toEqual([TEAM]);
    app.register(OTHERS, 'b');
    expect(await app.ownersAfter(1)).toEqual([OTHERS]);
  });

  it('do not change through a replacement that first copies the owner', async () => {
    const app = await prepare();
    app.register(TEAM, 'a');
    const both = [app.ownersAfter(0), app.ownersAfter(0, app.replica())];
    expect(await Promise.all(both)).toEqual([[TEAM], [TEAM]]);
    app.register(TEAM, 'b', 'url:others');
    expect(await app.ownersAfter(1)).toEqual([TEAM]);
    app.register(OTHERS, 'b', 'url:others');
    expect(await app.ownersAfter(1)).toEqual([]);
    expect(await app.ownersOfLeft()).toEqual([]);
    app.deploy({}, 'recreated');
    expect(await app.ownersAfter(1)).toEqual([OTHERS]);
  });
});
