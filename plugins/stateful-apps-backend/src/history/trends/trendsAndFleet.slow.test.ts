import { mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { AppSummary, parseAppId } from '@stateful-apps/backstage-plugin-common';
import {
  APP_SORT_KEYS,
  compareApps,
} from '@stateful-apps/backstage-plugin-common/internal';
import request from 'supertest';
import { FakeGateway } from '../../__testUtils__/FakeGateway';
import { expectDescribed } from '../../__testUtils__/openApi';
import { rawPod, rawStatefulSet } from '../../__testUtils__/rawObjects';
import { startPlugin } from '../../__testUtils__/startPlugin';
import { eventually } from '../../gateway/__testUtils__/gatewayUtils';

const APP = '/apps/{cluster}/{namespace}/{name}';
const WEB = '/apps/one/course/web';

jest.setTimeout(120_000);

const gateway = new FakeGateway();
let plugin: Awaited<ReturnType<typeof startPlugin>>;
let decision: AuthorizeResult.ALLOW | AuthorizeResult.DENY;

async function get(template: string, path: string) {
  const { status, body } = await request(plugin.url).get(path);
  expectDescribed(template, status, body);
  return { status, body };
}

beforeAll(async () => {
  decision = AuthorizeResult.ALLOW;
  // Without the annotation, an app with no volume may keep data in its container.
  const annotations = { 'stateful-apps.io/data-volumes': 'none' };
  const web: any = rawStatefulSet('web', { replicas: 2, annotations });
  web.spec.persistentVolumeClaimRetentionPolicy = { whenScaled: 'Delete' };
  gateway.put('statefulsets', web);
  gateway.put('pods', rawPod('web', 0));
  gateway.put('pods', rawPod('web', 1));
  gateway.put(
    'statefulsets',
    rawStatefulSet('api', { replicas: 4, annotations }),
  );
  gateway.put(
    'statefulsets',
    rawStatefulSet('consul', { replicas: 3, image: 'hashicorp/consul:1.14' }),
  );
  plugin = await startPlugin({
    gateway,
    permissions: mockServices.permissions.mock({
      authorizeConditional: async asked =>
        asked.map(() => ({ result: decision })),
    }),
  });
  for (const name of ['web', 'api', 'consul']) {
    const path = `/apps/one/course/${name}`;
    await plugin.ready(path);
    // A status that changes between two pages would move its row.
    await eventually(async () => {
      const { notLive = [], timeline } = (await get(APP, path)).body;
      return notLive.length === 0 && timeline > 0;
    }, `the first known status of ${name}`);
  }
});

afterEach(() => {
  decision = AuthorizeResult.ALLOW;
});

afterAll(() => plugin.stop());

describe('GET /apps', () => {
  const list = (query: string) => get('/apps', `/apps?${query}`);
  const names = (items: AppSummary[]) =>
    items.map(it => parseAppId(it.id).name);

  it.each(APP_SORT_KEYS)('sorts by %s across pages', async sort => {
    for (const order of ['asc', 'desc'] as const) {
      const items: AppSummary[] = [];
      let cursor = '';
      do {
        const query = `sort=${sort}&order=${order}&limit=1${cursor}`;
        const { body } = await list(query);
        items.push(...body.items);
        cursor = body.nextCursor && `&cursor=${body.nextCursor}`;
      } while (cursor);
      expect(names(items).sort()).toEqual(['api', 'consul', 'web']);
      expect(items).toEqual([...items].sort(compareApps(sort, order)));
    }
  });

  it('refuses an unknown column and the cursor of another order', async () => {
    const { nextCursor } = (await list('sort=name&limit=1')).body;
    for (const query of ['sort=owner', `cursor=${nextCursor}`]) {
      expect((await list(query)).status).toBe(400);
    }
  });

  it('filters by the protection that each row has', async () => {
    const { items } = (await list('sort=name')).body;
    const states = items.map(it => it.protection.state);
    expect(new Set(states).size).toBeGreaterThan(1);
    for (const state of new Set(states)) {
      const { body } = await list(
        `sort=name&protection=${state}&protection=failing`,
      );
      expect(names(body.items)).toEqual(
        names(items.filter(it => it.protection.state === state)),
      );
    }
    expect((await list('protection=safe')).status).toBe(400);
  });

  it.each(['dataAtRisk', 'noRecentBackup'])('filters by %s', async filter => {
    const { body } = await list(`${filter}=true`);
    expect(names(body.items)).toEqual(['consul']);
    expect(body.counts.healthy).toBe(0);
    expect((await list(`${filter}=false`)).body.total).toBe(3);
  });
});

it('reports a PVC retention policy that deletes', async () => {
  expect((await get(APP, WEB)).body.set.claimRetention).toEqual({
    whenDeleted: 'Retain',
    whenScaled: 'Delete',
  });
  const { body } = await get(APP, '/apps/one/course/api');
  expect(body.set.claimRetention).toBeUndefined();
});

describe('GET /trends', () => {
  const trends = (query = '', path = WEB) =>
    get(`${APP}/trends`, `${path}/trends${query}`);

  it('has a lane for the app and each replica, and marks a replacement', async () => {
    await eventually(
      async () => (await get(APP, WEB)).body.timeline > 0,
      'the first timeline entry',
    );
    gateway.remove('pods', 'course-web-1');
    gateway.put('pods', rawPod('web', 1, { uid: 'another' }));
    await eventually(
      async () => (await trends()).body.events.length > 0,
      'the replacement',
    );
    const { body } = await trends('?range=%207D');
    expect(body.range).toBe('7d');
    expect(body.events).toMatchObject([{ type: 'replacement', ordinal: 1 }]);
    expect(body.lanes.map((it: any) => it.ordinal)).toEqual([undefined, 0, 1]);
    expect(body.lanes[1].spans).toContainEqual(
      expect.objectContaining({ state: 'healthy' }),
    );
  });

  it('refuses a bad range, an unknown app and a caller who may not read', async () => {
    expect((await trends('?range=30d')).status).toBe(400);
    expect((await trends('', '/apps/one/course/none')).status).toBe(404);
    decision = AuthorizeResult.DENY;
    expect((await trends()).status).toBe(403);
    expect((await trends('', '/apps/one/course/none')).status).toBe(403);
  });
});
