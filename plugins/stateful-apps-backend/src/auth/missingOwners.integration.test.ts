import {
  mockCredentials,
  mockServices,
  TestDatabases,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { statefulAppsPermissionRules } from '@stateful-apps/backstage-plugin-node';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { createAppAccess } from './createAppAccess';

jest.setTimeout(60_000);

const [SHOP, OPS] = ['group:default/shop', 'group:default/ops'];
const ENTITY = 'component:default/kv';
const ID = { 'backstage.io/kubernetes-id': 'kv' };
const EXPECTED = { annotations: { 'stateful-apps.io/expected-owner': 'shop' } };
const BY_LINK = { entityRefs: [ENTITY] };
const BY_LABEL = { labels: ID, ownership: { fromKubernetesId: true } };
const ref = { cluster: 'prod', namespace: 'shop', name: 'kv' };
const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

const group = (name, members = ['user:default/member']) => ({
  kind: 'Group',
  metadata: { name },
  relations: members.map(targetRef => ({ type: 'hasMember', targetRef })),
});
const component = (owner = SHOP, uid = 'first', location = 'url:first') => ({
  kind: 'Component',
  metadata: {
    name: 'kv',
    uid,
    annotations: { ...ID, 'backstage.io/managed-by-location': location },
  },
  relations: [{ type: 'ownedBy', targetRef: owner }],
});

let knex;
beforeAll(async () => {
  knex = await openDatabase(
    mockServices.database({
      knex: await databases.init('SQLITE_3'),
      migrations: {},
    }),
  );
});
afterEach(() => knex('entity_links').delete());

function prepare({
  cluster = ref.cluster,
  entityRefs = [],
  ownership = {},
  adminGroups = ['ops'],
  ...set
}) {
  const clock = new ManualClock();
  const logger = mockServices.logger.mock();
  const catalog = catalogServiceMock.mock();
  const store = new AppStore(clock);
  store.put(
    makeView({ ref: { ...ref, cluster }, entityRefs }),
    makeStatefulSet({ annotations: {}, ...set }),
  );
  const { owners, authorizer } = createAppAccess({
    ...{ knex, clock, logger, catalog, store },
    config: mockServices.rootConfig({
      data: { statefulApps: { ownership, access: { adminGroups } } },
    }),
    settings: { clusters: new Map([['prod', { namespaces: ['shop'] }]]) },
    auth: mockServices.auth(),
    userInfo: mockServices.userInfo(),
    permissions: mockServices.permissions(),
    permissionsRegistry: mockServices.permissionsRegistry.mock({
      getPermissionRuleset: () => ({
        getRuleByName: name =>
          Object.values(statefulAppsPermissionRules).find(
            it => it.name === name,
          ),
      }),
    }),
  });
  return {
    ...{ owners, catalog, clock, logger },
    record: store.get({ ...ref, cluster }),
    access: () => authorizer.accessOf(ref, mockCredentials.user()),
    register(...entities) {
      const filled = catalogServiceMock({ entities });
      for (const method of ['getEntities', 'getEntitiesByRefs'])
        catalog[method].mockImplementation(it => filled[method](it));
    },
  };
}

describe('an owner that reaches no user', () => {
  it.each([
    ['stateful-apps.io/expected-owner', EXPECTED],
    [
      'stateful-apps.io/catalog-info',
      {
        ...BY_LINK,
        labels: { 'app.kubernetes.io/managed-by': 'stateful-apps' },
        annotations: {
          'stateful-apps.io/entity': ENTITY,
          'stateful-apps.io/catalog-info': JSON.stringify({ owner: SHOP }),
        },
      },
    ],
    ['ownership.namespaces', { ownership: { namespaces: { shop: 'shop' } } }],
    [`spec.owner of ${ENTITY}`, BY_LINK],
    ['kubernetes-id=kv', BY_LABEL],
  ])(
    'is reported for %s, and administrators get the alerts',
    async (setting, app) => {
      const { owners, record, register, access } = prepare(app);
      register(component(), group('shop'), group('ops'));
      const before = await owners.recipientsOf(record);
      expect(before.reach).toBe('owners');
      expect(before.entityRefs).not.toContain(OPS);
      expect(await owners.listMissing()).toEqual([]);

      for (const [team, hasNoMembers] of [
        [group('renamed'), undefined],
        [group('shop', []), true],
      ]) {
        register(component(), team, group('ops'));
        const namedIn = expect.stringContaining(setting);
        const missing = {
          owners: [{ owner: SHOP, namedIn, hasNoMembers }],
          alertsGoTo: 'administrators',
        };
        expect(await owners.recipientsOf(record)).toEqual({
          entityRefs: [...before.entityRefs, OPS],
          reach: 'administrators',
        });
        expect(await owners.listMissing()).toEqual([
          { app: 'shop/kv on prod', ...missing },
        ]);
        expect((await access()).missingOwners).toEqual(missing);
      }
      expect(owners.of(record)).toEqual([SHOP]);
    },
  );

  it.each([
    ['owners', { ownership: { namespaces: { shop: ['shop', 'dba'] } } }],
    ['nobody', { ...EXPECTED, adminGroups: [] }],
    ['nobody', { ...EXPECTED, adminGroups: ['renamed-too'] }],
    ['nobody', { ...EXPECTED, adminGroups: ['empty'] }],
  ])('leaves the alerts to %s (%#)', async (alertsGoTo, app) => {
    const { owners, record, register } = prepare(app);
    register(group('dba'), group('ops'), group('empty', []));
    expect(await owners.listMissing()).toMatchObject([{ alertsGoTo }]);
    const { entityRefs, reach } = await owners.recipientsOf(record);
    expect(entityRefs).not.toContain(OPS);
    expect(reach).toBe(alertsGoTo);
  });

  it("does not hide an entity's second owner", async () => {
    const { owners, record, register } = prepare(BY_LINK);
    const shared = component('group:default/empty');
    shared.relations.push({ type: 'ownedBy', targetRef: SHOP });
    register(shared, group('empty', []), group('shop'));
    expect(await owners.recipientsOf(record)).toEqual({
      entityRefs: ['group:default/empty', SHOP],
      reach: 'owners',
    });
  });

  it.each([{}, BY_LINK])('differs from having no owner: %j', async app => {
    const { owners, record, register } = prepare(app);
    register(group('ops'));
    expect(await owners.recipientsOf(record)).toEqual({
      entityRefs: app.entityRefs ?? [],
      reach: 'nobody',
    });
  });

  it('still alerts administrators if the catalog fails later', async () => {
    const { owners, record, catalog, register } = prepare(EXPECTED);
    register(group('ops'));
    await owners.listMissing();
    catalog.getEntitiesByRefs.mockRejectedValue(new Error('down'));
    expect(await owners.recipientsOf(record)).toEqual({
      entityRefs: [SHOP, OPS],
      reach: 'administrators',
    });
  });

  it('is not assumed if the catalog fails or hangs', async () => {
    const { owners, record, catalog, clock, access } = prepare(EXPECTED);
    catalog.getEntitiesByRefs.mockRejectedValue(new Error('down'));
    await expect(owners.listMissing()).rejects.toThrow('down');
    expect((await access()).missingOwners).toBeUndefined();
    catalog.getEntitiesByRefs.mockImplementation(
      () => new Promise(() => void clock.advance(5_000)),
    );
    expect(await owners.recipientsOf(record)).toEqual({
      entityRefs: [SHOP],
      reach: 'unknown',
    });
  });
});

describe.each([
  ['link', BY_LINK],
  ['label', BY_LABEL],
])('an app that gets no owner from its %s', (_, app) => {
  it.each([
    [
      'was moved',
      [
        [component()],
        [component(SHOP, 'new', 'url:new')],
        [component(OPS, 'new', 'url:new')],
      ],
    ],
    ['was registered again', [[component()], [component(OPS, 'new')]]],
    ['came late', [[], [], [component()]]],
    ['has no owner', [[{ ...component(), relations: [] }]]],
  ])('says that the entity %s', async (why, catalogs) => {
    const { owners, record, register, clock } = prepare(app);
    for (const entities of catalogs) {
      register(...entities);
      await clock.advance(10 * 60_000);
      await owners.load([record]);
    }
    expect(await owners.listUnowned()).toMatchObject([
      { why: expect.stringContaining(why) },
    ]);
  });

  it('still refuses a replaced entity after a cluster rename', async () => {
    const before = prepare(app);
    before.register(component());
    await before.owners.load([before.record]);
    const { owners, record, register, clock } = prepare({
      ...app,
      cluster: 'renamed',
    });
    register(component(OPS, 'new'));
    await owners.load([record]);
    expect(owners.of(record)).toEqual([]);
    register(component());
    await clock.advance(10 * 60_000);
    await owners.load([record]);
    expect(owners.of(record)).toEqual([SHOP]);
  });

  it('is not listed while the catalog fails', async () => {
    const { owners, catalog } = prepare(app);
    catalog.getEntities.mockRejectedValue(new Error('down'));
    catalog.getEntitiesByRefs.mockRejectedValue(new Error('down'));
    expect(await owners.listUnowned()).toBe('unknown');
  });
});
