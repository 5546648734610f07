import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { parseAppId } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import * as fc from 'fast-check';
import request from 'supertest';
import { cluster, FakeGateway } from '../__testUtils__/FakeGateway';
import { describedPaths, expectDescribed } from '../__testUtils__/openApi';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { recordRoutes } from '../__testUtils__/recordRoutes';
import { startPlugin } from '../__testUtils__/startPlugin';

const APP = '/apps/{cluster}/{namespace}/{name}';

function entity(name: string, annotations: Record<string, string>): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { namespace: 'default', name, annotations },
  };
}

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the API', () => {
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  const gateway = new FakeGateway();

  /** Sends a request and validates the response against the OpenAPI file. */
  async function get(path: string, template: string, headers = {}) {
    const answer = await request(plugin.url).get(path).set(headers);
    expectDescribed(template, answer.status, answer.body);
    return answer;
  }

  beforeAll(async () => {
    gateway.clusters = [cluster('one'), cluster('two')];
    gateway.put(
      'statefulsets',
      rawStatefulSet('web', {
        replicas: 2,
        labels: { 'stateful-apps.io/entity': 'component.default.web' },
      }),
    );
    gateway.put('pods', rawPod('web', 0));
    gateway.put('pods', rawPod('web', 1));
    // Outside the namespaces with app creation, a StatefulSet describes no
    // component.
    const elsewhere = {
      labels: { 'app.kubernetes.io/managed-by': 'stateful-apps' },
      annotations: {
        'stateful-apps.io/entity': 'component:default/far',
        'stateful-apps.io/catalog-info': '{"owner":"user:default/mallory"}',
      },
    };
    gateway.put('statefulsets', rawStatefulSet('broken', elsewhere));
    gateway.put('pods', rawPod('broken', 0, { ready: false }));
    const far = rawStatefulSet('far', {
      namespace: 'b',
      labels: { 'app.kubernetes.io/managed-by': 'stateful-apps' },
      annotations: {
        'stateful-apps.io/entity': 'component:default/far',
        'stateful-apps.io/catalog-info':
          '{"owner":"group:default/guests","title":"Far"}',
      },
    });
    gateway.put('statefulsets', far, 'two');
    plugin = await startPlugin({
      gateway,
      permissions: mockServices.permissions.mock({
        authorizeConditional: async asked =>
          asked.map(() => ({ result: AuthorizeResult.ALLOW })),
      }),
      config: {
        permission: { enabled: true },
        statefulApps: {
          create: {
            enabled: true,
            clusters: [{ name: 'two', namespaces: ['b'] }],
          },
        },
      },
      entities: [
        entity('web', { 'stateful-apps.io/statefulset': 'one/course/web' }),
        entity('wrong', { 'stateful-apps.io/statefulset': 'Course//web' }),
        entity('plain', {}),
      ],
    });
    await plugin.ready('/apps/one/course/web');
    await plugin.ready('/apps/one/course/broken');
    await plugin.ready('/apps/two/b/far');
    // Nothing is healthy until every resource has loaded and apps are
    // reassessed.
    let known = false;
    while (!known) {
      const { body } = await get('/apps', '/apps');
      const states = body.clusters.map((it: any) => it.state);
      known = states.join() === 'live,live' && body.counts.healthy === 1;
    }
  });

  afterAll(() => plugin.stop());

  it('describes exactly the routes that the plugin registers', async () => {
    const { feature, routesOf } = recordRoutes();
    const other = await startPlugin({
      gateway: new FakeGateway(),
      features: [feature],
    });
    await other.stop();
    expect(routesOf('stateful-apps')).toEqual(
      [...describedPaths, 'GET /openapi.json'].sort(),
    );
  });

  it('lists the apps of all clusters, worst first', async () => {
    const { body } = await get('/apps', '/apps');
    expect(body.items.map((it: any) => parseAppId(it.id).name)).toEqual([
      'broken',
      'far',
      'web',
    ]);
    expect(body.total).toBe(3);
    expect(body.counts.healthy).toBe(1);
    expect(body.clusters.map((it: any) => it.name)).toEqual(['one', 'two']);
  });

  it('filters the list, and still counts the other states', async () => {
    const names = async (query: string) => {
      const { body } = await get(`/apps?${query}`, '/apps');
      return body.items.map((it: any) => parseAppId(it.id).name);
    };
    expect(await names('cluster=two')).toEqual(['far']);
    expect(await names('cluster=one&cluster=two&namespace=b')).toEqual(['far']);
    expect(await names('search=COURSE/w')).toEqual(['web']);
    expect(await names('kind=consul')).toEqual([]);
    expect(await names('state=healthy')).toEqual(['web']);
    const { body } = await get('/apps?state=healthy&cluster=one', '/apps');
    expect(body.total).toBe(1);
    expect(
      Object.values<number>(body.counts).reduce((sum, it) => sum + it, 0),
    ).toBe(2);
  });

  it('paginates the list', async () => {
    const seen: string[] = [];
    let cursor = '';
    do {
      const { body } = await get(`/apps?limit=1${cursor}`, '/apps');
      seen.push(...body.items.map((it: any) => parseAppId(it.id).name));
      cursor = body.nextCursor && `&cursor=${body.nextCursor}`;
    } while (cursor);
    expect(seen).toEqual(['broken', 'far', 'web']);
  });

  it('finds the apps of an entity, and reports problems in its annotation', async () => {
    const found = await get('/apps?entityRef=component:default/web', '/apps');
    expect(found.body.items).toHaveLength(1);
    expect(found.body.items[0].entityRefs).toEqual(['component:default/web']);
    expect(found.body.problems).toBeUndefined();
    const wrong = await get('/apps?entityRef=component:default/wrong', '/apps');
    expect(wrong.body.items).toEqual([]);
    expect(wrong.body.problems[0]).toMatch(
      /^Entity component:default\/wrong: Annotation stateful-apps.io\/statefulset: .*\[cluster\/\]namespace\/name/,
    );
    const plain = await get('/apps?entityRef=component:default/plain', '/apps');
    expect(plain.body).toMatchObject({ items: [], total: 0 });
    const none = await get('/apps?entityRef=component:default/no', '/apps');
    expect(none.status).toBe(404);
  });

  it('lists the components that StatefulSets describe', async () => {
    const { body } = await get('/entities', '/entities');
    expect(body.items).toEqual([
      {
        ref: { cluster: 'two', namespace: 'b', name: 'far' },
        entityRef: 'component:default/far',
        description: { owner: 'group:default/guests', title: 'Far' },
        createdAt: expect.any(String),
      },
    ]);
    expect(body.complete).toBe(true);
    expect(body.clusters).toMatchObject([
      { name: 'one', state: 'live' },
      { name: 'two', state: 'live' },
    ]);
  });

  it('shows one app, within 6 kB', async () => {
    const { body } = await get('/apps/one/course/web', APP);
    expect(body.identities.map((it: any) => it.name)).toEqual([
      'web-0',
      'web-1',
    ]);
    expect(JSON.stringify(body).length).toBeLessThan(6_000);
  });

  it('answers 304 until something but the time changes', async () => {
    let first;
    let again;
    // Answers of the first probes may still change the view.
    do {
      first = await get('/apps/one/course/web', APP);
      again = await get('/apps/one/course/web', APP, {
        'If-None-Match': first.headers.etag,
        // Browsers send this when a script sets If-None-Match.
        'Cache-Control': 'no-cache',
      });
    } while (again.status !== 304);
    const known = { 'If-None-Match': first.headers.etag };
    expect(
      Date.parse(again.headers['stateful-apps-as-of']),
    ).toBeGreaterThanOrEqual(Date.parse(first.body.asOf));
    expect(
      Date.parse(again.headers['stateful-apps-sent-at']),
    ).toBeGreaterThanOrEqual(Date.parse(first.body.sentAt));
    gateway.put('pods', rawPod('web', 1, { ready: false }));
    let changed = again;
    while (changed.status === 304) {
      changed = await get('/apps/one/course/web', APP, known);
    }
    expect(changed.body.revision).toBeGreaterThan(first.body.revision);
    gateway.put('pods', rawPod('web', 1));
  });

  it('returns the history of an app', async () => {
    const { body } = await get(
      '/apps/one/course/web/history',
      `${APP}/history`,
    );
    expect(body).toEqual({ items: [] });
  });

  it('points to the fleet page for an unknown cluster', async () => {
    const { status, body } = await get('/apps/three/course/web', APP);
    expect(status).toBe(404);
    expect(body.error.message).toMatch(/no cluster three.*fleet page/);
  });

  it('explains the format of an invalid name', async () => {
    const { status, body } = await get('/apps/one/Course/web', APP);
    expect(status).toBe(400);
    expect(body.error.message).toMatch(/namespace: must be a DNS-1123 label/);
  });

  it('refuses callers without credentials', async () => {
    for (const [path, template] of [
      ['/apps', '/apps'],
      ['/events', '/events'],
      ['/apps/one/course/web', APP],
      ['/apps/one/course/web/events', `${APP}/events`],
      ['/apps/one/course/web/history', `${APP}/history`],
      ['/apps/one/course/web/timeline', `${APP}/timeline`],
      ['/apps/one/course/web/advice', `${APP}/advice`],
      ['/apps/one/course/web/drain-order', `${APP}/drain-order`],
      ['/apps/one/course/web/server-views', `${APP}/server-views`],
      ['/apps/one/course/web/repair-plan', `${APP}/repair-plan`],
      ['/apps/one/course/web/repairs', `${APP}/repairs`],
    ]) {
      const { status } = await get(path, template, {
        Authorization: 'Bearer mock-none-token',
      });
      expect(status).toBe(401);
    }
  });

  it('accepts only GET', async () => {
    for (const method of ['post', 'put', 'patch', 'delete'] as const) {
      const { status } = await request(plugin.url)
        [method]('/apps/one/course/web')
        .send({ replicas: 0 });
      expect(status).toBe(404);
    }
  });

  it('answers hostile requests with a clear 400 or 404', async () => {
    const hostile = [
      '/apps/one/course/..%2f..%2fsecrets',
      '/apps/one/%2e%2e/web',
      '/apps/one/course/web%00',
      '/apps/one/course/__proto__',
      '/apps/__proto__/course/web',
      '/apps/constructor/course/web',
      '/apps/%zz/course/web',
      '/apps?limit=0',
      '/apps?limit=201',
      '/apps?limit=1e9',
      '/apps?cursor=%7B%7D',
      `/apps?search=${'x'.repeat(101)}`,
      '/apps?search[$ne]=1',
      '/apps?unknown=1',
      '/apps/%00/a/web/timeline',
      '/leftover-claims?namespace=%00',
      `/apps/one/a/web/repair-plan?repair=update&settings={"a":${'['.repeat(40)}${']'.repeat(40)}}`,
      '/apps?entityRef=:::',
      '/apps?state=fine',
      '/events?after=-1',
      '/events?after=NaN',
    ];
    for (const path of hostile) {
      const { status, body } = await request(plugin.url).get(path);
      expect({ path, status }).toEqual({
        path,
        status: status === 404 ? 404 : 400,
      });
      expect(body.error?.message ?? '').not.toMatch(/at .*\.ts/);
    }
    await fc.assert(
      fc.property(
        fc.string({ unit: 'grapheme-ascii', maxLength: 300 }),
        async text => {
          const part = encodeURIComponent(text);
          const { status } = await request(plugin.url).get(
            `/apps/one/course/${part}x/history`,
          );
          expect([400, 404]).toContain(status);
        },
      ),
      { numRuns: 30 },
    );
  });

  it('says why clusters cannot be listed', async () => {
    const lonely = new FakeGateway();
    lonely.problem = new GatewayError(
      'gateway-missing',
      'The gateway module is not installed; add it to the backend.',
    );
    const other = await startPlugin({ gateway: lonely });
    const list = await request(other.url).get('/apps');
    expectDescribed('/apps', 200, list.body);
    expect(list.body).toMatchObject({
      items: [],
      clusters: [],
      problems: [lonely.problem.message],
    });
    const app = await request(other.url).get('/apps/one/course/web');
    expectDescribed(APP, 503, app.body);
    expect(app.body.error.message).toContain(lonely.problem.message);
    await other.stop();
  });
});
