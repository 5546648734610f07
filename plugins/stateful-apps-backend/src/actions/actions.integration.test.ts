import { actionsRegistryServiceFactory } from '@backstage/backend-defaults/alpha';
import { PermissionsService } from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  ServiceMock,
} from '@backstage/backend-test-utils';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { StatefulAppsService } from '../apps/StatefulAppsService';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';

const ACTIONS = '/.backstage/actions/v1/actions';
const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the actions', () => {
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  let decision: PolicyDecision = ALLOW;

  /** Invokes an action as a user, like the scaffolder and MCP do. */
  async function invoke(name: string, input: object) {
    const { status, body } = await request(plugin.url)
      .post(`${ACTIONS}/stateful-apps:${name}/invoke`)
      .set(
        'Authorization',
        mockCredentials.service.header({
          onBehalfOf: mockCredentials.user(),
          targetPluginId: 'stateful-apps',
        }),
      )
      .send(input);
    return { status, output: body.output, message: body.error?.message };
  }

  beforeAll(async () => {
    const gateway = new FakeGateway();
    const consul = { namespace: 'b', replicas: 3, image: 'hashicorp/consul' };
    gateway.put('statefulsets', rawStatefulSet('web'));
    gateway.put('statefulsets', rawStatefulSet('far', consul));
    gateway.put('pods', rawPod('web', 0));
    plugin = await startPlugin({
      gateway,
      features: [actionsRegistryServiceFactory],
      permissions: mockServices.permissions.mock({
        authorizeConditional: async () => [decision],
      }) as ServiceMock<PermissionsService>,
    });
    await plugin.ready('/apps/one/course/web');
    await plugin.ready('/apps/one/b/far');
    // The list is sorted by state, so wait for the states to settle.
    await eventually(async () => {
      const { body } = await request(plugin.url).get('/apps/one/course/web');
      return body.verdict.state === 'healthy';
    }, 'web is healthy');
  });

  afterEach(() => {
    decision = ALLOW;
  });

  afterAll(() => plugin.stop());

  it('are read-only and describe when to use them', async () => {
    const { body } = await request(plugin.url).get(ACTIONS);
    expect(body.actions.map((it: any) => it.id)).toEqual([
      'stateful-apps:list-stateful-apps',
      'stateful-apps:get-stateful-app',
      'stateful-apps:explain-stateful-app',
      'stateful-apps:forecast-stateful-apps',
    ]);
    for (const { attributes, description, schema } of body.actions) {
      expect(attributes).toEqual({
        readOnly: true,
        destructive: false,
        idempotent: true,
      });
      expect(description).toMatch(/## When to use\n- /);
      for (const field of Object.values<any>(schema.input.properties)) {
        expect(field.description).toEqual(expect.any(String));
      }
    }
  });

  it('list apps, and accept numbers as strings', async () => {
    const { status, output } = await invoke('list-stateful-apps', {
      limit: '1',
    });
    expect(status).toBe(200);
    expect(output).toMatchObject({ total: 2, problems: [] });
    expect(output.apps).toHaveLength(1);
    const rest = await invoke('list-stateful-apps', {
      cursor: output.nextCursor,
    });
    expect(rest.output.apps).toEqual([
      expect.objectContaining({
        cluster: 'one',
        namespace: 'course',
        name: 'web',
        kind: 'other',
      }),
    ]);
  });

  it.each([
    [{ cluster: 'onw' }, 1],
    [{ namespace: 'unwatched' }, 1],
    [{ cluster: 'one', search: 'nothing' }, 0],
  ])('list no app for %j, with %i problems', async (filter, count) => {
    const { output } = await invoke('list-stateful-apps', filter);
    expect([output.total, output.problems.length]).toEqual([0, count]);
  });

  it('list apps with what is filling up, and with the clusters that cannot be read', async () => {
    const { body } = await request(plugin.url).get('/apps?search=web');
    const down = {
      name: 'two',
      state: 'failed',
      message: 'No route.',
      notLive: [],
    };
    const listApps = jest
      .spyOn(StatefulAppsService.prototype, 'listApps')
      .mockResolvedValue({
        ...body,
        items: [{ ...body.items[0], isFilling: true }],
        clusters: [...body.clusters, down],
      });
    const all = await invoke('list-stateful-apps', {});
    const one = await invoke('list-stateful-apps', { cluster: 'one' });
    listApps.mockRestore();
    expect(all.output).toMatchObject({
      apps: [{ isFilling: true }],
      problems: ['Apps of cluster two may be missing. No route.'],
    });
    expect(one.output.problems).toEqual([]);
  });

  it('answer in one call which apps are not protected, or were never tested', async () => {
    const { output } = await invoke('list-stateful-apps', { unproven: true });
    expect(output.apps).toMatchObject(
      ['far', 'web'].map(name => ({
        name,
        protection: { state: 'unprotected', reason: expect.any(String) },
        restoreTest: { state: 'never' },
      })),
    );
  });

  it.each([
    [{ protection: 'unprotected' }, ['far', 'web']],
    [{ protection: 'protected' }, []],
    [{ search: 'Unprotected' }, ['far', 'web']],
    [{ restoreTest: 'never' }, ['far', 'web']],
    [{ restoreTest: 'passed' }, []],
    [{ mine: true }, []],
  ])('list for %j the apps %j', async (filter, names) => {
    const { output } = await invoke('list-stateful-apps', filter);
    expect(output.apps.map((it: any) => it.name)).toEqual(names);
  });

  it('refuse a filter that they do not know', async () => {
    const { status, message } = await invoke('list-stateful-apps', {
      protected: false,
    });
    expect([status, message]).toEqual([
      400,
      expect.stringContaining('protected'),
    ]);
  });

  it('say what the page says of one app', async () => {
    const ref = { cluster: 'one', namespace: 'course', name: 'web' };
    const listed = await invoke('list-stateful-apps', { search: 'course/web' });
    const got = await invoke('get-stateful-app', ref);
    for (const app of [listed.output.apps[0], got.output]) {
      expect(app).toMatchObject({
        status: 'pods-ready',
        protection: { state: 'unprotected' },
      });
    }
    const far = { cluster: 'one', namespace: 'b', name: 'far' };
    const { output } = await invoke('explain-stateful-app', far);
    expect(output.explanation).toMatch(
      /\nProtection:\n- unprotected: .*\n- Restore test never: /,
    );
  });

  it('get one app as data, with only the declared fields', async () => {
    const ref = { cluster: 'one', namespace: 'course', name: 'web' };
    const { output } = await invoke('get-stateful-app', ref);
    expect(output.identities).toMatchObject([
      { name: 'web-0', pod: { ready: true }, place: { node: 'node-1' } },
    ]);
    expect(output.settings).toBeUndefined();
  });

  it('explain one app in text', async () => {
    const ref = { cluster: 'one', namespace: 'b', name: 'far' };
    const { output } = await invoke('explain-stateful-app', ref);
    expect(output.explanation).toMatch(/^b\/far on one /);
    expect(output.explanation).toContain('\nEvidence:\n- ');
    expect(output.explanation).toContain('\nRecommendations:\n- ');
  });

  it('return only what the policy lets the user read', async () => {
    decision = createStatefulAppsConditionalDecision(
      statefulAppsAppReadPermission,
      statefulAppsConditions.inNamespace({ namespaces: ['b'] }),
    );
    const { output } = await invoke('list-stateful-apps', {});
    expect(output.apps.map((it: any) => it.name)).toEqual(['far']);
    const ref = { cluster: 'one', namespace: 'course', name: 'web' };
    for (const name of ['get-stateful-app', 'explain-stateful-app']) {
      const { status, message } = await invoke(name, ref);
      expect(status).toBe(403);
      expect(message).toMatch(/stateful-apps\.app\.read/);
    }
  });
});
