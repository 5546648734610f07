import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { actionsRegistryServiceFactory } from '@backstage/backend-defaults/alpha';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { describedPaths } from '../__testUtils__/openApi';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';
import { app, EVERY_ROUTE, ID, RouteCase } from './__testUtils__/everyRoute';

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

let plugin: Awaited<ReturnType<typeof startPlugin>>;
let database: Awaited<ReturnType<typeof openFileDatabase>>;
let directory: string;
/** The permissions that the policy allows. Default: all. */
let allowed: string[] | undefined;
let audited: Array<{ event: unknown[]; error?: string; hasRequest: boolean }> =
  [];

beforeAll(async () => {
  database = await openFileDatabase();
  directory = await mkdtemp(join(tmpdir(), 'backups-'));
  const gateway = new FakeGateway();
  const image = 'hashicorp/consul:1.22';
  gateway.put('nodes', rawNode('node-1'));
  gateway.put('statefulsets', rawStatefulSet(app.name, { image }));
  gateway.put('pods', rawPod(app.name, 0));
  const enabled = {
    enabled: true,
    clusters: [{ name: app.cluster, namespaces: [app.namespace] }],
  };
  plugin = await startPlugin({
    gateway,
    config: {
      permission: { enabled: true },
      statefulApps: {
        access: { adminGroups: ['user:default/mock'] },
        create: enabled,
        repair: {
          ...enabled,
          backupKey: 'a key of 32 or more characters for tests',
        },
        backups: {
          ...enabled,
          schedule: 'off',
          keys: [testKey(1)],
          store: { type: 'local', directory },
        },
      },
    },
    features: [
      actionsRegistryServiceFactory,
      mockServices.database.factory({ knex: database.knex, migrations: {} }),
      mockServices.rootLogger.factory({ level: 'none' }),
    ],
    permissions: mockServices.permissions.mock({
      authorizeConditional: async asked =>
        asked.map(({ permission: { name } }) => ({
          result:
            (allowed?.includes(name.replace('stateful-apps.', '')) ?? true)
              ? AuthorizeResult.ALLOW
              : AuthorizeResult.DENY,
        })),
    }),
    auditor: mockServices.auditor.mock({
      createEvent: async ({ eventId, severityLevel, meta, request }) => {
        const event = [eventId, severityLevel, meta];
        const end = async (error?: string) => {
          // A backup's run has an event of its own, which ends at any time.
          if (!meta?.trigger)
            audited.push({ event, error, hasRequest: Boolean(request) });
        };
        return { success: () => end(), fail: ({ error }) => end(error.name) };
      },
    }),
  });
  await plugin.ready('/apps/one/course/consul');
});

afterAll(async () => {
  await plugin.stop();
  await database.close();
  await rm(directory, { recursive: true, force: true });
});

/** Returns the response's status. */
async function send(
  { route, query = '', body }: Pick<RouteCase, 'route' | 'query' | 'body'>,
  permissions: string[] | undefined,
  authorization = mockCredentials.user.header(),
): Promise<number> {
  allowed = permissions;
  audited = [];
  const [method, template] = route.split(' ');
  const path = template.replace(/{(\w+)}/g, (_, name) => app[name] ?? ID);
  const response = await fetch(`${plugin.url}${path}?${query}`, {
    method,
    headers: { authorization, 'content-type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  await response.body?.cancel();
  return response.status;
}

it('has a case for each route', () => {
  expect(new Set(EVERY_ROUTE.map(it => it.route))).toEqual(
    new Set(describedPaths),
  );
});

describe.each(EVERY_ROUTE)('$route ($#)', test => {
  const { needs, event, filters, usersOnly } = test;
  const events = event ? [event] : [];

  it('serves and audits a user with its permissions', async () => {
    expect([401, 403]).not.toContain(await send(test, needs));
    expect(audited.map(it => it.event)).toEqual(events);
  });

  it('requires each permission, and audits the refusal', async () => {
    const error = filters ? undefined : 'NotAllowedError';
    for (const missing of needs) {
      const others = needs.filter(it => it !== missing);
      expect(await send(test, others)).toBe(filters ? 200 : 403);
      expect(audited).toEqual(
        events.map(it => ({ event: it, error, hasRequest: true })),
      );
    }
  });

  it('refuses a caller without credentials', async () => {
    const header = mockCredentials.none.header();
    expect(await send(test, undefined, header)).toBe(401);
    expect(audited).toEqual([]);
  });

  it('lets a service without a grant only read', async () => {
    const header = mockCredentials.service.header();
    const status = await send(test, undefined, header);
    const mayRead =
      !usersOnly &&
      !test.route.includes('/repair') &&
      needs.every(it => it === 'app.read' || it === 'setup.check');
    expect(status === 403).toBe(!mayRead);
    expect(audited).toHaveLength(usersOnly ? 0 : events.length);
  });
});

it.each([
  ['list-stateful-apps', {}, ['list']],
  ['get-stateful-app', app, ['by-name']],
  ['explain-stateful-app', app, ['advice', 'by-name', 'timeline']],
  [
    'forecast-stateful-apps',
    { cluster: app.cluster, type: 'replace-nodes' },
    ['cluster-forecast'],
  ],
])('guards the action %s like its routes', async (name, body, queryTypes) => {
  const route = `POST /.backstage/actions/v1/actions/stateful-apps:${name}/invoke`;
  const header = mockCredentials.service.header({
    onBehalfOf: mockCredentials.user(),
    targetPluginId: 'stateful-apps',
  });
  for (const [permissions, status, error] of [
    [['app.read'], 200, undefined],
    [[], 403, 'NotAllowedError'],
  ]) {
    expect(await send({ route, body }, permissions, header)).toBe(status);
    expect(audited.map(it => [it.event[2].queryType, it.error]).sort()).toEqual(
      queryTypes.map(it => [it, error]),
    );
  }
});
