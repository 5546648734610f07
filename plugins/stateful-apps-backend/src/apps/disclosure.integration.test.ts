import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { SseReader } from '../__testUtils__/SseReader';
import { startPlugin } from '../__testUtils__/startPlugin';

const APP = '/apps/one/course/web';
const SHOWN = 'component:default/shown';
const HIDDEN = 'component:default/hidden';
const MISSING = 'component:default/missing';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('what a reader of an app is not shown', () => {
  const gateway = new FakeGateway();
  let plugin: Awaited<ReturnType<typeof startPlugin>>;

  beforeAll(async () => {
    jest
      .spyOn(Object.getPrototypeOf(catalogServiceMock()), 'getEntitiesByRefs')
      .mockImplementation(async ({ entityRefs }: any, { credentials }: any) => {
        const isService = credentials.principal.type === 'service';
        const seen = isService ? [SHOWN, HIDDEN] : [SHOWN];
        return {
          items: entityRefs.map((ref: string) =>
            seen.includes(ref)
              ? { kind: 'Component', metadata: {} }
              : undefined,
          ),
        };
      });
    const named = [SHOWN, HIDDEN, MISSING, 'Group:default/all', 'user:ada'];
    const annotations = { 'stateful-apps.io/entity': named.join() };
    gateway.put('statefulsets', rawStatefulSet('web', { annotations }));
    gateway.put('pods', rawPod('web', 0));
    const config = { permission: { enabled: true } };
    const permissions = mockServices.permissions.mock({
      authorizeConditional: async () => [{ result: AuthorizeResult.ALLOW }],
    });
    plugin = await startPlugin({ gateway, config, permissions });
    await plugin.ready(APP);
  });

  afterAll(async () => {
    await plugin.stop();
    jest.restoreAllMocks();
  });

  it('omits hidden entities, groups and users from the view and the streams', async () => {
    const { body } = await request(plugin.url).get(APP);
    expect(body.pointedAt).toEqual([SHOWN, MISSING]);

    const readers = [`${APP}/events`, '/events'].map(
      path => new SseReader(`${plugin.url}${path}`),
    );
    try {
      await Promise.all(readers.map(reader => reader.next()));
      gateway.put('pods', rawPod('web', 0, { ready: false }));
      await readers[1].next(it => it.changed?.length > 0);
      for (const reader of readers) {
        expect(reader.body).toContain(SHOWN);
        expect(reader.body).not.toContain(HIDDEN);
      }
    } finally {
      for (const reader of readers) reader.close();
    }
  });

  it.each(['logs', 'logs/events'])(
    'refuses %s to a service token',
    async path => {
      const authorization = mockCredentials.service.header();
      const { status, body } = await request(plugin.url)
        .get(`${APP}/${path}`)
        .set({ authorization });
      expect(status).toBe(403);
      expect(body.error.message).toMatch(/accessRestrictions/);
    },
  );
});
