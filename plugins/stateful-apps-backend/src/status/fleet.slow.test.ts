import { once } from 'node:events';
import { gzipSync } from 'zlib';
import { mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { cluster, FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { SseReader } from '../__testUtils__/SseReader';
import { startPlugin } from '../__testUtils__/startPlugin';

const NOT_FOUND = JSON.stringify({ kind: 'Status', message: 'no such pod' });

function answer(status: number, body: string) {
  return { status, contentType: 'text/html', body: Buffer.from(body) };
}

jest.setTimeout(60_000);

describe('the fleet', () => {
  const readers: SseReader[] = [];
  let clock: ManualClock;
  let gateway: FakeGateway;
  let plugin: Awaited<ReturnType<typeof startPlugin>>;

  async function start(): Promise<void> {
    plugin = await startPlugin({ gateway, clock });
  }

  /** Like `start`, with app creation enabled in the cluster `one`. */
  async function startCreating(): Promise<void> {
    const clusters = [{ name: 'one', namespaces: ['course'] }];
    plugin = await startPlugin({
      gateway,
      clock,
      config: {
        permission: { enabled: true },
        statefulApps: { create: { enabled: true, clusters } },
      },
      permissions: mockServices.permissions.mock({
        authorizeConditional: async asked =>
          asked.map(() => ({ result: AuthorizeResult.ALLOW })),
      }),
    });
  }

  /** Whether the list of described components is complete. */
  async function isComplete(): Promise<boolean> {
    const { body } = await request(plugin.url).get('/entities');
    return body.complete;
  }

  /** Lets time pass with sockets served between the steps. */
  async function pass(ms: number, stepMs = 500): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      await clock.advance(stepMs);
      await new Promise(resolve => setTimeout(resolve, 1));
    }
  }

  beforeEach(() => {
    clock = new ManualClock();
    gateway = new FakeGateway();
  });

  afterEach(async () => {
    for (const reader of readers.splice(0)) reader.close();
    await plugin.stop();
  });

  it('shows the clusters that answer while others do not', async () => {
    gateway.clusters = [
      cluster('dead'),
      cluster('live'),
      { ...cluster('personal'), readable: false, message: 'Needs a token.' },
    ];
    const list = gateway.list.bind(gateway);
    gateway.list = async (name, resource, options) => {
      if (name === 'dead') throw new GatewayError('unreachable', 'No route.');
      return list(name, resource, options);
    };
    gateway.put('statefulsets', rawStatefulSet('web'), 'live');
    gateway.put('pods', rawPod('web', 0), 'live');
    await start();
    await plugin.ready('/apps/live/course/web');
    await pass(1000);
    const { body } = await request(plugin.url).get('/apps');
    expect(body.items).toHaveLength(1);
    expect(body.clusters).toMatchObject([
      {
        name: 'dead',
        state: 'failed',
        message: expect.stringMatching(/No route/),
      },
      { name: 'live', state: 'live' },
      { name: 'personal', state: 'failed', message: 'Needs a token.' },
    ]);
    const dead = await request(plugin.url).get('/apps/dead/course/web');
    expect(dead.status).toBe(503);
    expect(dead.body.error.message).toMatch(/No route/);
  });

  it('says that apps may be missing until all clusters were read once', async () => {
    gateway.put('statefulsets', rawStatefulSet('web'));
    gateway.put('pods', rawPod('web', 0));
    let release = () => {};
    const asked = new Promise<void>(resolve => (release = resolve));
    const listClusters = gateway.listClusters.bind(gateway);
    gateway.listClusters = () => asked.then(listClusters);
    await start();
    const { body } = await request(plugin.url).get('/apps');
    expect(body).toMatchObject({ items: [], clusters: [], loading: true });
    const early = await request(plugin.url).get('/apps/one/course/web');
    expect(early.status).toBe(503);

    release();
    await plugin.ready('/apps/one/course/web');
    await pass(1000);
    const { body: whole } = await request(plugin.url).get('/apps');
    expect(whole.items).toHaveLength(1);
    expect(whole).not.toHaveProperty('loading');
  });

  it('does not report an app with an unreadable pod as healthy, and leaves other apps alone', async () => {
    for (const name of ['web', 'shop']) {
      gateway.put('statefulsets', rawStatefulSet(name));
      gateway.put('pods', rawPod(name, 0));
    }
    await start();
    for (const name of ['web', 'shop']) {
      await plugin.ready(`/apps/one/course/${name}`);
    }
    const of = async (path: string) =>
      (await request(plugin.url).get(path)).body;
    const { metadata, ...pod } = rawPod('web', 0);
    // Too long for a UID, so the pod cannot be projected.
    const uid = 'x'.repeat(200);
    gateway.put('pods', { ...pod, metadata: { ...metadata, uid } });
    await pass(1000);
    const { verdict, notLive } = await of('/apps/one/course/web');
    expect(verdict).toMatchObject({
      state: 'unknown',
      reason: 'Unreadable',
      sentence: 'Unknown: some pods cannot be read.',
    });
    expect(notLive).toMatchObject([
      { resource: 'pods', message: expect.stringMatching('course/web-0') },
    ]);
    const shop = await of('/apps/one/course/shop');
    expect(shop.verdict.state).toBe('healthy');
    expect(shop).not.toHaveProperty('notLive');
    const { clusters } = await of('/apps');
    expect(clusters).toMatchObject([{ state: 'partial' }]);
    expect(JSON.stringify(clusters)).not.toMatch('web-0');
  });

  it('does not call its components complete while an app is still to be assessed', async () => {
    gateway.put('statefulsets', rawStatefulSet('web'));
    gateway.put('pods', rawPod('web', 0));
    await startCreating();
    expect(await isComplete()).toBe(false);
    await plugin.ready('/apps/one/course/web');
    while (!(await isComplete())) await pass(500);
    gateway.put('statefulsets', rawStatefulSet('shop'));
    // Watched, but nothing is assessed until the clock goes on.
    while (await isComplete()) await new Promise(go => setTimeout(go, 5));
    await plugin.ready('/apps/one/course/shop');
    expect(await isComplete()).toBe(true);
  });

  it('bases the completeness of components only on clusters with app creation', async () => {
    const personal = {
      ...cluster('personal'),
      readable: false,
      message: 'Needs a token.',
    };
    gateway.clusters = [cluster('one'), personal];
    await startCreating();
    while (!(await isComplete())) await pass(500);
    // The cluster locator failed briefly, but the apps still exist.
    gateway.clusters = [personal];
    await pass(70_000, 5_000);
    expect(await isComplete()).toBe(false);
  });

  it("removes a cluster's apps with the cluster, and gives the reason", async () => {
    gateway.put('statefulsets', rawStatefulSet('web'));
    gateway.put('pods', rawPod('web', 0));
    await start();
    await plugin.ready('/apps/one/course/web');
    const reader = new SseReader(`${plugin.url}/apps/one/course/web/events`);
    readers.push(reader);
    await reader.next();
    gateway.clusters = [];
    await pass(70_000, 5_000);
    const gone = await reader.next(it => it.type === 'gone');
    expect(gone.reason).toBe('Cluster one is no longer watched.');
  });

  it('does not report apps as deleted when the backend stops', async () => {
    gateway.put('statefulsets', rawStatefulSet('web'));
    gateway.put('pods', rawPod('web', 0));
    await start();
    await plugin.ready('/apps/one/course/web');
    const reader = new SseReader(`${plugin.url}/apps/one/course/web/events`);
    readers.push(reader);
    await reader.next();
    await plugin.stop();
    await reader.end();
    expect(reader.messages.map(({ type }) => type)).not.toContain('gone');
  });

  it('stops during a list that completes anyway, and opens no watch after it', async () => {
    const list = gateway.list.bind(gateway);
    const listing = new Promise<void>(resolve => {
      gateway.list = async (name, resource, options) => {
        if (resource === 'nodes') {
          resolve();
          await once(options.signal, 'abort');
        }
        return list(name, resource, options);
      };
    });
    const watch = jest.spyOn(gateway, 'watch');
    await start();
    await clock.advanceUntil(listing);
    await plugin.stop();
    expect(watch.mock.calls.map(call => call[1])).not.toContain('nodes');
  });

  it('gives the first page of a thousand apps in 21.5 kB, 1.5 kB on the wire', async () => {
    for (let index = 0; index < 1000; index++) {
      const name = `app-${String(index).padStart(4, '0')}`;
      gateway.put('statefulsets', rawStatefulSet(name, { replicas: 3 }));
      for (const ordinal of [0, 1, 2])
        gateway.put('pods', rawPod(name, ordinal));
    }
    await start();
    await plugin.ready('/apps/one/course/app-0999');
    await pass(2000);
    const { text, body } = await request(plugin.url).get('/apps');
    expect(body.total).toBe(1000);
    expect(body.items).toHaveLength(50);
    expect(gzipSync(text).length).toBeLessThanOrEqual(1_500);
    expect(text.length).toBeLessThanOrEqual(21_500);
  });

  it('probes as often for thirty viewers as for one', async () => {
    const set = rawStatefulSet('web', { replicas: 3, image: 'nginx' });
    gateway.put('statefulsets', set);
    for (const ordinal of [0, 1, 2])
      gateway.put('pods', rawPod('web', ordinal));
    gateway.members = async ({ pod }) =>
      pod === 'web-2'
        ? answer(404, NOT_FOUND)
        : answer(200, '<title>Hello</title>');
    await start();
    await plugin.ready('/apps/one/course/web');
    const view = async () => {
      const reader = new SseReader(`${plugin.url}/apps/one/course/web/events`);
      readers.push(reader);
      await reader.next();
    };
    await view();
    // A server that just became silent is probed every second for a while.
    await pass(90_000);
    const count = async () => {
      const before = gateway.asked.length;
      await pass(60_000);
      return gateway.asked.length - before;
    };
    const forOne = await count();
    expect(forOne).toBeGreaterThan(10);
    for (let viewers = 1; viewers < 30; viewers++) await view();
    for (let asks = 0; asks < 20; asks++) {
      await request(plugin.url).get('/apps/one/course/web');
      await request(plugin.url).get('/apps');
    }
    expect(Math.abs((await count()) - forOne)).toBeLessThanOrEqual(3);
  });
});
