import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { SseReader } from '../__testUtils__/SseReader';
import { startPlugin } from '../__testUtils__/startPlugin';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';

const APP = '/apps/one/course/web';
const APP_EVENTS = '/apps/{cluster}/{namespace}/{name}/events';
const APP_LOGS = '/apps/{cluster}/{namespace}/{name}/logs';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the event streams', () => {
  const readers: SseReader[] = [];
  let clock: ManualClock;
  let gateway: FakeGateway;
  let plugin: Awaited<ReturnType<typeof startPlugin>>;

  function read(path: string): SseReader {
    const reader = new SseReader(`${plugin.url}${path}`);
    readers.push(reader);
    return reader;
  }

  const until = found => clock.advanceUntil(found);

  /** Checks the time between heartbeats by the timestamps that the backend gives them. */
  async function expectHeartbeatsEach10s(reader: SseReader) {
    const heartbeats = () =>
      reader.messages.filter(({ type }) => type === 'heartbeat');
    await until(reader.next(() => heartbeats().length >= 3));
    const [first, second, third] = heartbeats().map(it =>
      Date.parse(it.sentAt),
    );
    for (const interval of [second - first, third - second]) {
      expect(interval).toBeGreaterThanOrEqual(10_000);
      // The timer restarts only after the write, while the test's clock moves on.
      expect(interval).toBeLessThan(10_500);
    }
  }

  beforeEach(async () => {
    clock = new ManualClock();
    gateway = new FakeGateway();
    gateway.put('statefulsets', rawStatefulSet('web', { replicas: 2 }));
    gateway.put('pods', rawPod('web', 0));
    gateway.put('pods', rawPod('web', 1));
    plugin = await startPlugin({ gateway, clock });
    await plugin.ready(APP);
    await clock.advance(1000);
    // The first timeline entry changes the view once the database has saved it.
    await eventually(async () => {
      await clock.advance(20);
      const response = await fetch(`${plugin.url}${APP}`);
      return (await response.json()).timeline > 0;
    }, 'the first timeline entry');
  });

  afterEach(async () => {
    for (const reader of readers.splice(0)) reader.close();
    await plugin.stop();
  });

  describe('of one app', () => {
    it('sends the current view, then each change', async () => {
      const reader = read(`${APP}/events`);
      const first = await until(reader.next());
      expect(first).toMatchObject({ type: 'view' });
      expect(reader.headers).toMatchObject({
        'content-type': 'text/event-stream; charset=utf-8',
        'cache-control': expect.stringContaining('no-transform'),
      });
      gateway.remove('pods', 'course-web-1');
      gateway.put('pods', rawPod('web', 1, { uid: 'new' }));
      const next = await until(
        reader.next(it => it.view?.identities[1].replaced !== undefined),
      );
      expect(next.revision).toBeGreaterThan(first.revision);
      expect(next.view.identities[1]).toMatchObject({
        pod: { uid: 'new' },
        replaced: { fromUid: 'course-web-1' },
      });
      expect(reader.ids).toEqual(reader.messages.map(it => `${it.revision}`));
      for (const message of reader.messages) {
        expectDescribed(APP_EVENTS, 200, message);
      }
      const history = await fetch(`${plugin.url}${APP}/history`);
      expect(await history.json()).toMatchObject({
        items: [{ ordinal: 1, fromUid: 'course-web-1', toUid: 'new' }],
      });
    });

    it('does not repeat a view to a client that reconnects', async () => {
      const { revision } = await until(read(`${APP}/events`).next());
      const back = await until(read(`${APP}/events?after=${revision}`).next());
      expect(back).toMatchObject({ type: 'heartbeat', revision });
      const behind = read(`${APP}/events?after=${revision - 1}`);
      expect(await until(behind.next())).toMatchObject({
        type: 'view',
        revision,
      });
    });

    it('sends a heartbeat every 10 s, with the timestamp of the data', async () => {
      const reader = read(`${APP}/events`);
      const { revision } = await until(reader.next());
      await clock.advance(9_000);
      expect(reader.messages).toHaveLength(1);
      const message = await until(reader.next(it => it.type === 'heartbeat'));
      expect(message).toMatchObject({ revision });
      expect(clock.now() - Date.parse(message.asOf)).toBeLessThan(1000);
      expect(clock.now() - Date.parse(message.sentAt)).toBeLessThan(1000);
      expectDescribed(APP_EVENTS, 200, message);
      await expectHeartbeatsEach10s(reader);
    });

    it('ages the data while the API server hangs with its watches open', async () => {
      const reader = read(`${APP}/events`);
      await until(reader.next());
      gateway.list = (_cluster, _resource, options) =>
        new Promise((_, reject) => {
          options?.signal?.addEventListener('abort', reject);
        });
      const lastAnswerBy = clock.now();
      for (let step = 0; step < 4; step += 1) {
        await clock.advance(10_000);
        await new Promise(resolve => setTimeout(resolve, 20));
      }
      const { asOf } = await until(
        reader.next(it => Date.parse(it.sentAt) >= lastAnswerBy + 30_000),
      );
      expect(Date.parse(asOf)).toBeLessThanOrEqual(lastAnswerBy);
      const list = await fetch(`${plugin.url}/apps`);
      expect(await list.json()).toMatchObject({
        asOf,
        clusters: [{ state: 'live' }],
      });
    });

    it('pushes at most five times a second, the newest last', async () => {
      const reader = read(`${APP}/events`);
      await until(reader.next());
      const start = clock.now();
      for (let index = 0; index < 40; index++) {
        gateway.put('pods', rawPod('web', 1, { restarts: index }));
        await clock.advance(25);
        await new Promise(resolve => setTimeout(resolve, 2));
      }
      gateway.put('pods', rawPod('web', 1, { uid: 'last' }));
      await until(
        reader.next(it => it.view?.identities[1].pod?.uid === 'last'),
      );
      const seconds = (clock.now() - start) / 1000;
      expect(reader.messages.length - 1).toBeGreaterThan(2);
      expect(reader.messages.length - 1).toBeLessThanOrEqual(5 * seconds + 2);
    });

    it('says that the app is gone, and ends', async () => {
      const reader = read(`${APP}/events`);
      await until(reader.next());
      gateway.remove('statefulsets', 'course-web');
      const message = await until(reader.next(it => it.type === 'gone'));
      expect(message.reason).toBe('The StatefulSet was deleted.');
      expectDescribed(APP_EVENTS, 200, message);
      await reader.end();
      const again = read(`${APP}/events`);
      await again.answered();
      expect(again.status).toBe(404);
    });

    it('limits a user to 256 streams', async () => {
      const open = Array.from({ length: 256 }, () => read(`${APP}/events`));
      for (const reader of open) await until(reader.next());
      const tooMany = read('/events');
      await tooMany.end();
      expect(tooMany.status).toBe(429);
      expect(tooMany.body).toMatch(/limit of 256 open event streams/);
      // A single log request also takes a slot while it runs.
      const logs = await fetch(`${plugin.url}${APP}/logs`);
      expectDescribed(APP_LOGS, 429, await logs.json());
      expect(logs.status).toBe(429);
      open[0].close();
      let status = 429;
      while (status === 429) {
        const retry = read('/events');
        await retry.answered();
        status = retry.status;
      }
      expect(status).toBe(200);
    });
  });

  describe('of the fleet', () => {
    it('starts with the clusters, then sends changed rows', async () => {
      const reader = read('/events');
      const first = await until(reader.next());
      expect(first).toMatchObject({
        type: 'changes',
        changed: [],
        removed: [],
        clusters: [{ name: 'one', state: 'live' }],
      });
      gateway.put('pods', rawPod('web', 1, { ready: false }));
      const changed = await until(reader.next(it => it.changed?.length > 0));
      expect(changed.changed[0]).toMatchObject({
        id: 'one/course/web',
        identities: expect.stringMatching(/^h[eup]$/),
      });
      gateway.put('statefulsets', rawStatefulSet('new'));
      await until(
        reader.next(it =>
          it.changed?.some((row: any) => row.id === 'one/course/new'),
        ),
      );
      gateway.remove('statefulsets', 'course-web');
      const removed = await until(reader.next(it => it.removed?.length > 0));
      expect(removed.removed).toEqual([
        { cluster: 'one', namespace: 'course', name: 'web' },
      ]);
      for (const message of reader.messages) {
        expectDescribed('/events', 200, message);
      }
    });

    it('sends missed changes to a client that reconnects', async () => {
      const list = await fetch(`${plugin.url}/apps`);
      const { revision } = (await list.json()) as { revision: number };
      const live = read('/events');
      await until(live.next());
      gateway.remove('statefulsets', 'course-web');
      gateway.put('statefulsets', rawStatefulSet('new'));
      await until(
        live.next(it =>
          it.changed?.some((row: any) => row.id === 'one/course/new'),
        ),
      );
      const back = await until(read(`/events?after=${revision}`).next());
      expect(back.changed.map((row: any) => row.id)).toEqual([
        'one/course/new',
      ]);
      expect(back.removed.map((ref: any) => ref.name)).toEqual(['web']);
    });

    it('resends recent changes to a client from another backend replica', async () => {
      const live = read('/events');
      await until(live.next());
      gateway.put('pods', rawPod('web', 1, { ready: false }));
      const { revision } = await until(live.next(it => it.changed?.length > 0));
      const path = `/events?after=${revision + 15_000}`;
      const back = await until(read(path).next());
      expect(back.changed).toMatchObject([{ id: 'one/course/web' }]);
    });

    it("sends resync if the client's revision is too old", async () => {
      const reader = read('/events?after=1');
      const message = await until(reader.next());
      expect(message.type).toBe('resync');
      expectDescribed('/events', 200, message);
    });

    it('sends a heartbeat every 10 s', async () => {
      const reader = read('/events');
      await until(reader.next());
      const message = await until(reader.next(it => it.type === 'heartbeat'));
      expect(message.asOf).toBeDefined();
      expectDescribed('/events', 200, message);
      await expectHeartbeatsEach10s(reader);
    });
  });
});
