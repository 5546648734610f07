import {
  mockCredentials,
  mockServices,
  TestDatabases,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  statefulAppsAppReadPermission,
  statefulAppsPermissions,
  statefulAppsSnapshotDownloadPermission as DOWNLOAD,
} from '@stateful-apps/backstage-plugin-common';
import { findConfigProblems } from '@stateful-apps/backstage-plugin-common/internal';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
  statefulAppsPermissionRules,
} from '@stateful-apps/backstage-plugin-node';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { readCreateSettings } from '../create/settings';
import { openDatabase } from '../lib/database/openDatabase';
import { OwnerAlerts } from '../notifications/OwnerAlerts';
import { AppStore } from '../status/AppStore';
import { createAppAccess } from './createAppAccess';

jest.setTimeout(60_000);

const ID = 'backstage.io/kubernetes-id';
const SHOP = ['group:default/shop'];
const ALL = statefulAppsPermissions
  .map(it => it.name.replace('stateful-apps.', ''))
  .sort();
const ref = { cluster: 'prod', namespace: 'team-a', name: 'kv' };
const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

const claimant = (name, owner, annotations = {}, uid = name) => ({
  kind: 'Component',
  metadata: { name, uid, annotations: { [ID]: 'kv', ...annotations } },
  relations: [{ type: 'ownedBy', targetRef: `group:default/${owner}` }],
});

/** One labelled app. Each user is in the group of the same name. */
async function prepare(
  statefulApps,
  policy = (_name): any => ({ result: 'ALLOW' }),
) {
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
    data: { statefulApps, permission: { enabled: true } },
  });
  const store = new AppStore(clock);
  const deploy = (overrides = {}) =>
    store.put(
      makeView({ ref, entityRefs: [] }),
      makeStatefulSet({
        labels: { [ID]: 'kv' },
        annotations: {},
        ...overrides,
      }),
    );
  const start = () =>
    createAppAccess({
      ...{ knex, clock, logger, catalog, config, store },
      settings: readCreateSettings(config),
      auth: mockServices.auth(),
      userInfo: {
        getUserInfo: async ({ principal: { userEntityRef } }: any) => ({
          userEntityRef,
          ownershipEntityRefs: [userEntityRef.replace('user', 'Group')],
        }),
      },
      permissions: mockServices.permissions.mock({
        authorizeConditional: async queries =>
          queries.map(it => policy(it.permission.name)),
      }),
      permissionsRegistry: mockServices.permissionsRegistry.mock({
        getPermissionRuleset: (): any => ({
          getRuleByName: name =>
            Object.values(statefulAppsPermissionRules).find(
              it => it.name === name,
            ),
        }),
      }),
    });
  deploy();
  const access = start();
  return {
    ...{ ...access, logger, catalog, deploy, start },
    record: () => store.get(ref)!,
    async ownersWith(items, { minutes = 1, owners = access.owners } = {}) {
      catalog.getEntities.mockResolvedValue({ items });
      await clock.advance(minutes * 60_000);
      await owners.load(store.records());
      return owners.of(store.get(ref));
    },
    async allowed(user?: string) {
      const credentials = user
        ? mockCredentials.user(`user:default/${user}`)
        : mockCredentials.service();
      const { permissions } = await access.authorizer.accessOf(
        ref,
        credentials,
      );
      return permissions.map(it => it.replace('stateful-apps.', '')).sort();
    },
  };
}

describe('statefulApps.access', () => {
  const settings = {
    access: { adminGroups: ' Platform, ops' },
    ownership: { namespaces: { 'team-a': 'shop' } },
  };

  it.each([true, false])(
    'lets child groups own and create, but not administer, if that is %s',
    async includeChildGroups => {
      const owns = createStatefulAppsConditionalDecision(
        statefulAppsAppReadPermission,
        statefulAppsConditions.isEntityOwner({
          claims: ['group:default/cart'],
        }),
      );
      const { allowed, catalog } = await prepare(
        {
          access: {
            ...settings.access,
            create: [{ groups: 'shop', namespaces: 'team-a' }],
          },
          ownership: { ...settings.ownership, includeChildGroups },
        },
        name => (name.includes('diagnostics') ? owns : { result: 'ALLOW' }),
      );
      const parents = {
        cart: 'checkout',
        checkout: 'shop',
        shop: 'platform',
        platform: 'shop',
      };
      catalog.getEntitiesByRefs.mockImplementation(async ({ entityRefs }) => ({
        items: entityRefs.map(it => ({
          relations: [
            {
              type: 'childOf',
              targetRef: `group:default/${parents[it.split('/')[1]]}`,
            },
          ],
        })),
      }));
      expect(await allowed('cart')).toEqual(
        includeChildGroups
          ? ALL.filter(it => !/download|host|setup/.test(it))
          : ['app.read'],
      );
    },
  );

  it.each(['ALLOW', 'DENY'])(
    'names the owner in a refusal only to a reader: %s',
    async result => {
      const { authorizer } = await prepare(settings, name => ({
        result: name.endsWith('app.read') ? result : 'ALLOW',
      }));
      const refusal = await authorizer.refusalOf(
        statefulAppsPermissions.find(it => it.name.includes('diagnostics')),
        ref,
        mockCredentials.user('user:default/billing'),
      );
      expect(refusal.includes('belongs to group:default/shop')).toBe(
        result === 'ALLOW',
      );
    },
  );

  it('narrows a policy that allows everything, except for viewing', async () => {
    const { allowed } = await prepare(settings);
    expect(await allowed('billing')).toEqual(['app.read']);
    expect(await allowed('shop')).toEqual(
      ALL.filter(
        it =>
          ![
            'app.create',
            'host.confirm',
            'setup.check',
            'snapshot.download',
          ].includes(it),
      ),
    );
    expect(await allowed('platform')).toEqual(ALL);
    // A service has no rule here.
    expect(await allowed()).toEqual(
      ALL.filter(
        it =>
          ![
            'backup.create',
            'backup.rehearse',
            'host.confirm',
            'repair.execute',
          ].includes(it),
      ),
    );
  });

  it("keeps the policy's denials and conditions, also for administrators", async () => {
    const inCluster = name =>
      createStatefulAppsConditionalDecision(
        statefulAppsAppReadPermission,
        statefulAppsConditions.inCluster({ clusters: [name] }),
      );
    const { allowed } = await prepare(settings, name => {
      if (/app.read|repair/.test(name)) return inCluster('prod');
      return /backup/.test(name) ? inCluster('lab') : { result: 'DENY' };
    });
    expect(await allowed('billing')).toEqual(['app.read']);
    expect(await allowed('shop')).toEqual(['app.read', 'repair.execute']);
    expect(await allowed('platform')).toEqual(['app.read', 'repair.execute']);
  });

  it.each([
    [{ groups: ['shop'], namespaces: ['team-*'], clusters: 'prod' }, true],
    [{ groups: '*', namespaces: 'lab, Team-A' }, true],
    [{ groups: ['billing'], namespaces: ['team-a'] }, false],
    [{ groups: '*', namespaces: ['team-b'] }, false],
    [{ groups: '*', namespaces: ['team-a'], clusters: ['lab'] }, false],
    [{ groups: '*', namespaces: ['team-a'], cluster: 'lab' }, false],
    [{ namespaces: ['team-a'] }, false],
  ])('decides creation by %j', async (rule, isAllowed) => {
    const { allowed } = await prepare({ access: { create: [rule] } });
    expect((await allowed('shop')).includes('app.create')).toBe(isAllowed);
  });

  it('tells only the creator of an app that they created it', async () => {
    const { authorizer, deploy } = await prepare(settings);
    deploy({
      annotations: { 'stateful-apps.io/created-by': 'user:default/ada' },
    });
    const accessOf = (user: string) =>
      authorizer.accessOf(ref, mockCredentials.user(`user:default/${user}`));
    expect((await accessOf('Ada')).isCreator).toBe(true);
    expect((await accessOf('shop')).isCreator).toBeUndefined();
  });

  it('stays in force if its only group is invalid, and reports that', async () => {
    const statefulApps = { access: { adminGroups: ['Platform Team'] } };
    const { allowed } = await prepare(statefulApps);
    expect(await allowed('platform')).toEqual(['app.read']);
    expect(findConfigProblems({ statefulApps })[0].message).toMatch(
      /Platform Team.*not a group/,
    );
  });

  describe('if absent', () => {
    const { ownership } = settings;
    const EVERYTHING = ALL.filter(it => it !== 'host.confirm');
    const OWNED = EVERYTHING.filter(it => !/app.create|download/.test(it));
    const VIEWED = ['app.read', 'setup.check'];
    const ALLOW = { result: 'ALLOW' };
    const DENY = { result: 'DENY' };
    const fail = () => {
      throw new Error('Unknown permission.');
    };
    const forUnknown = answer => name =>
      /unregistered/.test(name) ? answer(name) : ALLOW;
    const inProd = createStatefulAppsConditionalDecision(
      statefulAppsAppReadPermission,
      statefulAppsConditions.inCluster({ clusters: ['prod'] }),
    );

    it.each([
      ['allows everything', () => ALLOW, 'open'],
      [
        'allows every read',
        name => (/read$/.test(name) ? ALLOW : DENY),
        'open',
      ],
      ['allows everything in a cluster', () => inProd, 'open'],
      ['fails for unknown permissions', fail, 'unknown'],
    ])('limits users under a policy that %s', async (_, answer, type) => {
      const { allowed, authorizer, control } = await prepare(
        { ownership },
        forUnknown(answer),
      );
      const guest = mockCredentials.user('user:default/guest');

      expect(await allowed('guest')).toEqual(VIEWED);
      expect(await allowed('shop')).toEqual(OWNED);
      // Service tokens are limited by their accessRestrictions alone.
      expect(await allowed()).toEqual(EVERYTHING);
      for (const permission of statefulAppsPermissions) {
        if (/app.read|setup|host/.test(permission.name)) continue;
        expect(await authorizer.refusalOf(permission, ref, guest)).toMatch(
          /Set statefulApps.access.adminGroups, or set statefulApps.access to policy/,
        );
      }
      expect(await control.describe(guest)).toMatchObject({ type });
    });

    it('leaves all to a policy that denies unknown permissions', async () => {
      const { allowed, authorizer } = await prepare({ ownership }, name =>
        /unregistered|download/.test(name) ? DENY : ALLOW,
      );
      expect(await allowed('guest')).toEqual(
        EVERYTHING.filter(it => it !== 'snapshot.download'),
      );
      expect(
        await authorizer.refusalOf(DOWNLOAD, ref, mockCredentials.user()),
      ).not.toContain('statefulApps.access');
    });

    it('repeats a failed test, also for the same credentials', async () => {
      const answer = jest.fn(() => DENY).mockImplementationOnce(fail);
      const { authorizer } = await prepare({}, forUnknown(answer));
      const user = mockCredentials.user();
      expect(await authorizer.refusalOf(DOWNLOAD, ref, user)).toBeDefined();
      expect(await authorizer.refusalOf(DOWNLOAD, ref, user)).toBeUndefined();
    });

    it("does not apply one user's test to the next user", async () => {
      let answer = DENY;
      const { allowed } = await prepare(
        {},
        forUnknown(() => answer),
      );
      expect(await allowed('ada')).toEqual(EVERYTHING);
      answer = ALLOW;
      expect(await allowed('guest')).toEqual(VIEWED);
    });
  });

  it('leaves all to the policy if it is "policy", and to no similar value', async () => {
    const { allowed, control } = await prepare({ access: 'policy' });
    expect(await allowed('guest')).toEqual(
      ALL.filter(it => it !== 'host.confirm'),
    );
    expect(await control.describe(mockCredentials.user())).toEqual({
      type: 'open',
      isPolicyOnly: true,
    });
    const misspelt = await prepare({ access: 'polcy' });
    expect(await misspelt.allowed('guest')).toEqual(['app.read']);
  });
});

describe('derived owners', () => {
  const byLabel = { ownership: { fromKubernetesId: true } };
  const [shop, billing] = [
    claimant('store', 'shop'),
    claimant('late', 'billing'),
  ];

  it('come from the label only if that is enabled', async () => {
    expect(await (await prepare({})).ownersWith([shop])).toEqual([]);
  });

  it('are neither gained nor removed by a later claimant', async () => {
    const app = await prepare(byLabel);
    expect(await app.ownersWith([shop])).toEqual(SHOP);
    expect(await app.ownersWith([billing, shop])).toEqual(SHOP);
    app.deploy({ uid: 'recreated' });
    expect(await app.ownersWith([billing, shop], app.start())).toEqual(SHOP);
    expect(await app.ownersWith([billing])).toEqual([]);
    expect(
      await app.ownersWith([claimant('store', 'billing', {}, 'new')]),
    ).toEqual([]);
    expect(await app.ownersWith([billing, shop])).toEqual(SHOP);
    expect(await app.ownersWith([claimant('store', 'heirs')])).toEqual([
      'group:default/heirs',
    ]);
  });

  it('come from claimants that agree, and change only if all of them do', async () => {
    const app = await prepare(byLabel);
    const database = claimant('database', 'shop');
    expect(await app.ownersWith([database, shop])).toEqual(SHOP);
    expect(
      await app.ownersWith([billing, database, shop], app.start()),
    ).toEqual(SHOP);
    expect(
      await app.ownersWith([claimant('database', 'billing'), shop]),
    ).toEqual(SHOP);
    expect(await app.ownersWith([billing, shop])).toEqual(SHOP);
    expect(
      await app.ownersWith([claimant('database', 'billing', {}, 'new')]),
    ).toEqual([]);
    expect(await app.ownersWith([database])).toEqual(SHOP);
    expect(
      await app.ownersWith([
        claimant('database', 'heirs'),
        claimant('store', 'heirs'),
      ]),
    ).toEqual(['group:default/heirs']);
  });

  it('do not come from a label selector, and the app says why it has none', async () => {
    const app = await prepare(byLabel);
    expect(
      await app.ownersWith([
        claimant('all', 'billing', {
          [ID]: undefined,
          'backstage.io/kubernetes-label-selector': ID,
        }),
      ]),
    ).toEqual([]);
    expect(
      await app.authorizer.accessOf(ref, mockCredentials.user()),
    ).toMatchObject({ whyUnowned: 'no entity has its kubernetes-id' });
  });

  it('require a unique match within the grace period', async () => {
    const app = await prepare(byLabel);
    expect(await app.ownersWith([shop, billing])).toEqual([]);
    expect(await app.owners.listUnowned()).toEqual([
      {
        app: 'team-a/kv on prod',
        why: '2 entities have its kubernetes-id, and disagree on the owner or were not recorded with the app',
      },
    ]);
    await app.ownersWith([shop, billing], { minutes: 10 });
    expect(await app.ownersWith([billing])).toEqual([]);
  });

  it('exclude a refused claimant after the StatefulSet is recreated', async () => {
    const app = await prepare(byLabel);
    await app.ownersWith([]);
    await app.ownersWith([], { minutes: 10 });
    expect(await app.ownersWith([billing])).toEqual([]);
    app.deploy({ uid: 'recreated' });
    expect(await app.ownersWith([billing], app.start())).toEqual([]);
    app.deploy({
      uid: 'recreated',
      annotations: { 'stateful-apps.io/expected-owner': 'shop' },
    });
    expect(await app.ownersWith([billing])).toEqual(SHOP);
  });

  it('ignore a catalog error, and entities of other namespaces', async () => {
    const app = await prepare({
      ownership: { ...byLabel.ownership, gracePeriod: '0s' },
    });
    app.catalog.getEntities.mockRejectedValueOnce(new Error('down'));
    expect(await app.ownersWith([])).toEqual([]);
    const elsewhere = claimant('other', 'billing', {
      'backstage.io/kubernetes-namespace': 'team-b',
    });
    expect(await app.ownersWith([elsewhere, shop])).toEqual(SHOP);
  });

  it('come from the most specific namespace before the label, and yield to an explicit owner', async () => {
    const namespaces = {
      '*': 'ops',
      'team-*': 'teams',
      'lab/team-a': 'lab',
      'prod/team-*': 'shop',
    };
    const app = await prepare({
      ownership: { ...byLabel.ownership, namespaces },
    });
    expect(await app.ownersWith([billing])).toEqual(SHOP);
    app.deploy({ annotations: { 'stateful-apps.io/expected-owner': 'heirs' } });
    expect(await app.ownersWith([billing])).toEqual(['group:default/heirs']);
    app.deploy({ annotations: { 'stateful-apps.io/entity': 'not a ref:' } });
    expect(await app.ownersWith([billing])).toEqual([]);
  });

  it('are notified', async () => {
    const { owners, record, ownersWith } = await prepare(byLabel);
    const source = new OwnerAlerts({
      owners,
      cases: { startOf: () => ({}) },
    } as any);
    const alerts = (): any => [
      { app: { record: record(), view: record().view }, notice: {} },
    ];
    await ownersWith([shop]);
    expect(await source.group(alerts())).toHaveLength(1);
    expect(await source.open(alerts())).toMatchObject({
      entityRefs: SHOP,
      link: '/stateful-apps/prod/team-a/kv',
    });
  });
});
