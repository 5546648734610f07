import { mockCredentials } from '@backstage/backend-test-utils';
import notificationsPlugin from '@backstage/plugin-notifications-backend';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { startPlugin } from '../__testUtils__/startPlugin';

jest.setTimeout(60_000);

let plugin;
afterEach(() => plugin.stop());

/** Starts a Backstage, and returns what its fleet page, its setup check and its test alert report. */
async function report(features, statefulApps = {}) {
  plugin = await startPlugin({
    gateway: new FakeGateway(),
    features,
    config: { app: { baseUrl: 'http://localhost' }, statefulApps },
  });
  const call = async (route: string) => {
    const [method, path] = route.split(' ');
    const response = await fetch(plugin.url + path, { method });
    const body = await response.json();
    expectDescribed(route, response.status, body);
    return body;
  };
  const { checks } = await call('POST /setup/check');
  return {
    fleet: (await call('GET /access')).alertsProblem,
    check: checks.find(it => it.id === 'alerts'),
    test: await call('POST /setup/test-alert'),
  };
}

it('reports a missing notifications plugin before any incident', async () => {
  const failed = {
    status: 'failed',
    fix: expect.stringContaining('install.mjs --notifications'),
  };
  expect(await report([])).toMatchObject({
    fleet: expect.stringMatching(/^Nobody is alerted/),
    check: failed,
    test: failed,
  });
});

it('does not warn of alerts that are disabled', async () => {
  expect(await report([], { notifications: { enabled: false } })).toMatchObject(
    {
      fleet: undefined,
      check: { status: 'skipped' },
      test: { status: 'skipped' },
    },
  );
});

it("sends a test alert through Backstage's plugin, and nothing else", async () => {
  expect(await report([notificationsPlugin])).toMatchObject({
    fleet: undefined,
    check: { status: 'passed' },
    test: { status: 'passed' },
  });
  const inbox = await fetch(new URL('notifications', plugin.url), {
    headers: { authorization: mockCredentials.user.header() },
  });
  expect((await inbox.json()).notifications).toMatchObject([
    { payload: { title: 'Test alert from Stateful apps' } },
  ]);
});
