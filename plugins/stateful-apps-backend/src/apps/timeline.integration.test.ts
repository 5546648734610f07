import { TimelineView } from '@stateful-apps/backstage-plugin-common';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { encodeCursor } from '../lib/cursor';

const TIMELINE = '/apps/{cluster}/{namespace}/{name}/timeline';
const PATH = '/apps/one/course/web';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the timeline', () => {
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  const gateway = new FakeGateway();

  async function get(query = '', path = PATH) {
    const url = `${path}/timeline${query}`;
    const { status, body } = await request(plugin.url).get(url);
    expectDescribed(TIMELINE, status, body);
    return { status, body };
  }

  /** The ID of the newest entry, from the app's view. */
  async function last(): Promise<number> {
    const { body } = await request(plugin.url).get(PATH);
    return body.timeline;
  }

  async function reasons(): Promise<string[]> {
    const { items } = (await get()).body as TimelineView;
    return items.map(({ reason }) => reason);
  }

  beforeAll(async () => {
    gateway.put('statefulsets', rawStatefulSet('web', { replicas: 2 }));
    gateway.put('pods', rawPod('web', 0));
    gateway.put('pods', rawPod('web', 1));
    plugin = await startPlugin({ gateway });
    await plugin.ready(PATH);
    await eventually(async () => (await last()) > 0, 'a first entry');
  });

  afterAll(() => plugin.stop());

  it("starts with the app's current state", async () => {
    const { body } = await get();
    expect(body.items).toEqual([
      expect.objectContaining({ lane: 'verdict', state: 'healthy' }),
    ]);
    expect(body.nextCursor).toBeUndefined();
  });

  it("records a new pod, and updates the view's timeline ID", async () => {
    const before = await last();
    gateway.remove('pods', 'course-web-1');
    gateway.put('pods', rawPod('web', 1, { uid: 'another' }));
    await eventually(async () => (await last()) > before, 'more to ask for');
    await eventually(
      async () => (await reasons()).includes('PodReplaced'),
      'the new pod',
    );
    const { body } = await get();
    expect(body.items).toContainEqual(
      expect.objectContaining({ reason: 'PodReplaced', ordinal: 1 }),
    );
  });

  it('is paginated', async () => {
    const all = await reasons();
    const seen: string[] = [];
    let cursor = '';
    do {
      const { body } = await get(`?limit=1${cursor}`);
      seen.push(...body.items.map((it: any) => it.reason));
      cursor = body.nextCursor && `&cursor=${body.nextCursor}`;
    } while (cursor);
    expect(seen).toEqual(all);
    expect(seen.length).toBeGreaterThan(1);
  });

  it('says what is wrong with a request', async () => {
    const cursors = [
      ['\0', 1],
      ['2026-01-01T00:00:00Z', 99_999_999_999_999],
    ].map(it => `?cursor=${encodeCursor(it)}`);
    for (const query of [
      '?limit=0',
      '?cursor=e30',
      '?cursor=%00',
      '?x=1',
      ...cursors,
    ]) {
      expect((await get(query)).status).toBe(400);
    }
    const { status, body } = await get('', '/apps/one/course/nothing');
    expect(status).toBe(404);
    expect(body.error.message).toMatch(/no StatefulSet nothing/);
  });

  it('remains after the app is deleted', async () => {
    gateway.remove('statefulsets', 'course-web');
    await eventually(
      async () => (await request(plugin.url).get(PATH)).status === 404,
      'the app is gone',
    );
    expect(await reasons()).toContain('PodReplaced');
  });
});
