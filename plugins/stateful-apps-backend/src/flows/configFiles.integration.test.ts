import { rootConfigServiceFactory } from '@backstage/backend-defaults/rootConfig';
import {
  createMockDirectory,
  mockServices,
} from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { startPlugin } from '../__testUtils__/startPlugin';

/** As `connect` of 0.9.0 writes it. */
const GENERATED = `
kubernetes: { clusterLocatorMethods: [] }
permission: { enabled: true }
statefulApps:
  access: { adminGroups: [group:default/ops, user:default/mock] }
  allowMissingTokens: true
  repair:
    enabled: true
    backupKey: a key of at least 32 characters, and more
    clusters: [{ name: prod, namespaces: [shop], serviceAccountToken: a.b.c }]
`;

const folder = createMockDirectory();

// Backstage prints the files that it loads.
beforeAll(() => jest.spyOn(console, 'log').mockImplementation());
afterAll(() => jest.restoreAllMocks());

/** Runs the setup check in a backend that has loaded the generated file last. */
async function checkSetup(own: string) {
  const files = {
    'app-config.yaml': own,
    'app-config.production.yaml':
      'backend: { baseUrl: "http://localhost", listen: { port: 0 }, database: { client: better-sqlite3, connection: ":memory:" } }',
    'app-config.stateful-apps.yaml': GENERATED,
  };
  folder.setContent(files);
  const argv = Object.keys(files).map(it => `--config=${folder.resolve(it)}`);
  const plugin = await startPlugin({
    gateway: new FakeGateway(),
    features: [
      rootConfigServiceFactory({ argv, watch: false }),
      mockServices.permissions.factory({ result: AuthorizeResult.ALLOW }),
    ],
  });
  try {
    const response = await fetch(`${plugin.url}/setup/check`, {
      method: 'POST',
    });
    return { status: response.status, text: await response.text() };
  } finally {
    await plugin.stop();
  }
}

it('accepts a generated file with a key that has no effect', async () => {
  const { status, text } = await checkSetup('statefulApps:');
  expect(status).toBe(200);
  expect(text).not.toMatch(/allowMissingTokens|statefulApps.repair.enabled/);
});

it("disables repairs, and reports the Kubernetes plugin's hidden clusters", async () => {
  const { text } = await checkSetup(`
statefulApps: { repair: { enabled: false } }
kubernetes: { clusterLocatorMethods: [{ type: catalog }] }`);
  expect(text).toContain('statefulApps.repair.enabled');
  expect(text).toContain('clusterLocatorMethods in app-config.yaml has no eff');
});

it('refuses a former administrator', async () => {
  const own = 'statefulApps: { access: { adminGroups: [group:default/ops] } }';
  expect((await checkSetup(own)).status).toBe(403);
});
