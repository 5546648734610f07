import {
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  ServiceMock,
} from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  AppListView,
  parseAppId,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

const ANN = mockCredentials.user.header('user:default/ann');
const BOB = mockCredentials.user.header('user:default/bob');
const MAX_AGE_MS = 45_000;

function component(name: string, owner: string): Entity {
  const annotations = { 'backstage.io/kubernetes-id': name };
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { namespace: 'default', name, annotations },
    relations: [{ type: 'ownedBy', targetRef: `user:default/${owner}` }],
  };
}

/** An app that the entity `shop` selects, with the owner of the entity that it links to. */
function shopApp(name: string, linked: string) {
  const labels = {
    'backstage.io/kubernetes-id': 'shop',
    'stateful-apps.io/entity': `component.default.${linked}`,
  };
  return rawStatefulSet(name, { labels });
}

const userOf = ({ principal }: BackstageCredentials) =>
  (principal as { userEntityRef?: string }).userEntityRef ?? 'service';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe("the polls of an entity's apps", () => {
  let clock: ManualClock;
  let gateway: FakeGateway;
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  let shop: Entity;
  let denied: string[];
  let hiddenFrom: string[];
  /** The requests to the policy and the catalog on behalf of users. */
  let asked: string[];

  function decide(user: string): PolicyDecision {
    if (user === 'service') return { result: AuthorizeResult.ALLOW };
    asked.push('policy');
    if (denied.includes(user)) return { result: AuthorizeResult.DENY };
    return createStatefulAppsConditionalDecision(
      statefulAppsAppReadPermission,
      statefulAppsConditions.isEntityOwner({ claims: [user] }),
    );
  }

  /** The apps' names, or the status of a refusal. */
  async function poll(authorization: string): Promise<string[] | number> {
    const { status, body } = await request(plugin.url)
      .get('/apps?entityRef=component:default/shop')
      .set({ authorization });
    if (status !== 200) return status;
    return (body as AppListView).items.map(it => parseAppId(it.id).name).sort();
  }

  async function untilListed(authorization: string, names: string) {
    while (String(await poll(authorization)) !== names) await clock.advance(50);
  }

  beforeEach(async () => {
    clock = new ManualClock();
    gateway = new FakeGateway();
    shop = component('shop', 'ann');
    [denied, hiddenFrom, asked] = [[], [], []];
    gateway.put('statefulsets', shopApp('anns', 'shop'));
    gateway.put('statefulsets', shopApp('bobs', 'till'));
    const catalog = catalogServiceMock({
      entities: [shop, component('till', 'bob'), component('cart', 'ann')],
    });
    catalog.getEntityByRef = async (_, options) => {
      asked.push('catalog');
      const isHidden = hiddenFrom.includes(userOf(options!.credentials));
      return isHidden ? undefined : shop;
    };
    plugin = await startPlugin({
      gateway,
      clock,
      catalog,
      permissions: mockServices.permissions.mock({
        authorizeConditional: async (_, { credentials }) => [
          decide(userOf(credentials)),
        ],
      }) as ServiceMock<PermissionsService>,
    });
    await untilListed(mockCredentials.service.header(), 'anns,bobs');
    asked = [];
    await untilListed(ANN, 'anns');
  });

  afterEach(() => plugin.stop());

  it('ask the policy and the catalog once, and still show a new and a deleted app', async () => {
    gateway.put('statefulsets', shopApp('new', 'cart'));
    gateway.put('statefulsets', shopApp('foreign', 'till'));
    await untilListed(ANN, 'anns,new');
    gateway.remove('statefulsets', shopApp('anns', 'shop').metadata.uid);
    await untilListed(ANN, 'new');
    expect(asked).toEqual(['policy', 'catalog']);
  });

  it("never answer with another user's decision or entity", async () => {
    expect(await poll(BOB)).toEqual(['bobs']);
    expect(await poll(ANN)).toEqual(['anns']);
    denied = ['user:default/eve'];
    hiddenFrom = ['user:default/joe'];
    const { header } = mockCredentials.user;
    expect(await poll(header('user:default/eve'))).toBe(403);
    expect(await poll(header('user:default/joe'))).toBe(404);
  });

  it.each([
    ['the permission is revoked', () => denied.push('user:default/ann'), 403],
    ['the entity is hidden', () => hiddenFrom.push('user:default/ann'), 404],
  ])('are refused within 45 s after %s', async (_, revoke, status) => {
    revoke();
    await clock.advance(MAX_AGE_MS - 1_000);
    await poll(ANN);
    await clock.advance(1_000);
    expect(await poll(ANN)).toBe(status);
  });

  it('lend their decision to no other request', async () => {
    denied = ['user:default/ann'];
    for (const path of ['/apps', '/apps/one/course/anns']) {
      const { status } = await request(plugin.url)
        .get(path)
        .set('authorization', ANN);
      expect(status).toBe(403);
    }
  });

  it('show a corrected annotation at once, and any change to a service', async () => {
    const service = mockCredentials.service.header();
    const correct = shop;
    shop = component('shop', 'ann');
    shop.metadata.annotations = { 'backstage.io/kubernetes-id': 'shpo' };
    expect(await poll(service)).toEqual([]);
    expect(await poll(BOB)).toEqual([]);
    shop = correct;
    expect(await poll(BOB)).toEqual(['bobs']);
  });
});
