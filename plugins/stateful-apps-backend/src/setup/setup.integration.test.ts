import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import kubernetesPlugin from '@backstage/plugin-kubernetes-backend';
import gatewayModule from '@stateful-apps/backstage-plugin-kubernetes-backend-module';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPracticeCluster } from 'practice-cluster';
import { expectDescribed } from '../__testUtils__/openApi';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { BACKUP_KEY } from '../__testUtils__/startChain';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';
import { freePort } from '../gateway/__testUtils__/freePort';
import { statefulAppsPlugin } from '../plugin';

jest.setTimeout(90_000);

const SETUP = 'stateful-apps.setup.check';
const READ = 'stateful-apps.app.read';

describe('the setup check, from the route to the API server', () => {
  const event = { success: jest.fn(), fail: jest.fn() };
  const auditor = mockServices.auditor.mock({ createEvent: async () => event });
  let decisions = {};
  let cluster;
  let backend;
  let database;
  let folder;
  let url;

  const setToken = (use, token) => writeFile(join(folder, use), token);

  function configOf(deadUrl) {
    const { tokens } = cluster;
    const names = ['good', 'unbound', 'narrow', 'dead', 'ignored'];
    const write = use => [
      {
        name: 'good',
        namespaces: ['course'],
        serviceAccountTokenFile: join(folder, use),
      },
      {
        name: 'unbound',
        namespaces: ['course', 'shop'],
        serviceAccountToken: tokens[use],
      },
    ];
    return {
      permission: { enabled: true },
      kubernetes: {
        serviceLocatorMethod: { type: 'multiTenant' },
        clusterLocatorMethods: [
          {
            type: 'config',
            clusters: names.map(name => ({
              name,
              url: name === 'dead' ? deadUrl : cluster.url,
              authProvider: 'google',
            })),
          },
        ],
      },
      statefulApps: {
        watch: {
          clusters: [
            { name: 'good' },
            { name: 'unbound' },
            { name: 'narrow', namespaces: ['lab'] },
            { name: 'dead' },
          ],
        },
        clusters: names.map(name => ({
          name,
          read: { serviceAccountToken: tokens.read },
          ...(name !== 'unbound' && {
            probe: { serviceAccountToken: tokens.probe },
          }),
        })),
        create: { enabled: true, clusters: write('create') },
        repair: {
          enabled: true,
          backupKey: BACKUP_KEY,
          clusters: write('repair'),
        },
        backups: {
          enabled: true,
          keys: [testKey(1)],
          schedule: 'off',
          store: { directory: join(folder, 'backups'), copyLocation: 'remote' },
          clusters: write('backup'),
        },
      },
    };
  }

  const post = (headers = {}) =>
    fetch(`${url}/setup/check`, { method: 'POST', headers });

  /** Runs the check, and returns the checks by cluster and ID. */
  async function run() {
    const response = await post();
    const view = await response.json();
    expectDescribed('POST /setup/check', response.status, view);
    for (const token of Object.values<string>(cluster.tokens)) {
      expect(JSON.stringify(view)).not.toContain(token);
    }
    return Object.fromEntries(
      [{ ...view, name: 'backend' }, ...view.clusters].map(it => [
        it.name,
        Object.fromEntries(it.checks.map(check => [check.id, check])),
      ]),
    );
  }

  beforeAll(async () => {
    cluster = await startPracticeCluster();
    database = await openFileDatabase();
    folder = await mkdtemp(join(tmpdir(), 'stateful-apps-setup-'));
    for (const use of ['create', 'repair', 'backup']) {
      await setToken(use, cluster.tokens[use]);
    }
    backend = await startTestBackend({
      features: [
        kubernetesPlugin,
        gatewayModule,
        statefulAppsPlugin,
        auditor.factory,
        catalogServiceMock.factory({ entities: [] }),
        mockServices.database.factory({
          knex: database.knex,
          migrations: { skip: false },
        }),
        mockServices.permissions.mock({
          authorizeConditional: async queries =>
            queries.map(({ permission }) => ({
              result: decisions[permission.name] ?? 'ALLOW',
            })),
        }).factory,
        mockServices.rootConfig.factory({
          data: configOf(`http://127.0.0.1:${await freePort()}`),
        }),
      ],
    });
    url = `http://127.0.0.1:${backend.server.port()}/api/stateful-apps`;
    for (;;) {
      const { clusters, items } = await (await fetch(`${url}/apps`)).json();
      const live = clusters.filter(({ state }) => state === 'live');
      const consuls = items.filter(({ id }) => id.endsWith('/course/consul'));
      if (live.length === 3 && consuls.length === 2) break;
      await new Promise(resolve => setTimeout(resolve, 100));
    }
  });

  afterEach(() => {
    decisions = {};
  });

  afterAll(async () => {
    await backend.stop();
    await cluster.close();
    await database.close();
    await rm(folder, { recursive: true });
  });

  describe('one run', () => {
    let result;

    beforeAll(async () => {
      result = await run();
    });

    it('passes what is set up correctly, and leaves no file', async () => {
      const checks = [result.backend, result.good].flatMap(Object.values);
      expect(checks.filter(it => it.status !== 'passed')).toMatchObject([
        { id: 'snapshots', status: 'skipped' },
        {
          id: 'access',
          status: 'warning',
          message: expect.stringContaining('nobody can download backups'),
        },
        {
          id: 'owners',
          status: 'warning',
          message: expect.stringContaining(
            'course/consul on good (its entity is missing',
          ),
        },
        { id: 'alerts', status: 'failed' },
      ]);
      expect(Object.keys(result.good)).toEqual([
        ...['read', 'probe', 'create', 'repair', 'backup'].flatMap(use => [
          `${use}-credential`,
          `${use}-rbac`,
        ]),
        'clock',
        'watch',
        'path/course',
        ...['consul', 'consul-persistent'].flatMap(app => [
          `exec/course/${app}`,
          `snapshot/course/${app}`,
        ]),
        'recovery/course/consul',
        'recovery/course/consul-persistent',
      ]);
      const files = await readdir(join(folder, 'backups'));
      expect(files.filter(name => name !== '.directory-id')).toEqual([]);
    });

    it.each(['create', 'repair', 'backup'])(
      'finds the namespace in which the %s role is not bound',
      use => {
        const { status, message, fix, commands } =
          result.unbound[`${use}-rbac`];
        expect(fix).toContain(
          `--cluster unbound --add --namespaces shop --features ${use}`,
        );
        expect(status).toBe('failed');
        expect(message).toMatch(/^Permission denied: .* in namespace shop\.$/);
        expect(commands[1]).toMatch(/^kubectl -n shop create rolebinding /);
      },
    );

    it('fails the path to the pods without a probe token', () => {
      expect(result.unbound).toMatchObject({
        'probe-credential': { status: 'warning' },
        'probe-rbac': { status: 'failed' },
        'path/course': { status: 'failed' },
      });
    });

    it('tests only what is watched, and no path without a pod', () => {
      expect(result.ignored).toEqual({
        cluster: expect.objectContaining({ status: 'skipped' }),
      });
      expect(result.narrow['read-rbac'].message).toMatch(/in namespace lab\.$/);
      expect(result.narrow.path.status).toBe('not-tested');
    });

    it('passes nothing in a cluster that is down', () => {
      expect(result.dead['read-credential'].message).toMatch(/ECONNREFUSED/);
      expect(
        Object.values<any>(result.dead).map(it => it.status),
      ).not.toContain('passed');
    });

    it('is audited', () => {
      expect(auditor.createEvent).toHaveBeenCalledWith(
        expect.objectContaining({
          eventId: 'setup-check',
          meta: { initiator: 'user:default/mock' },
        }),
      );
      expect(event.success).toHaveBeenCalledWith({
        meta: { status: 'failed' },
      });
    });
  });

  it('sees at once that a token or the store has gone bad', async () => {
    await setToken('repair', 'an-expired-token');
    await rm(join(folder, 'backups'), { recursive: true });
    await writeFile(join(folder, 'backups'), 'not a directory');
    const result = await run();
    expect(result.good).toMatchObject({
      'repair-credential': {
        status: 'failed',
        commands: expect.arrayContaining([
          expect.stringContaining('get secret stateful-apps-repair-token'),
        ]),
      },
      'repair-rbac': { status: 'not-tested' },
      'exec/course/consul': { status: 'failed' },
      'snapshot/course/consul': { status: 'passed' },
      'create-credential': { status: 'passed' },
    });
    expect(result.backend['backup-store']).toMatchObject({
      status: 'failed',
      message: expect.stringMatching(
        /^Cannot write to .* Check statefulApps.backups.store/,
      ),
    });
    expect(JSON.stringify(result)).not.toContain('an-expired-token');
  });

  it.each([
    [SETUP, 'DENY'],
    [SETUP, 'CONDITIONAL'],
    [READ, 'CONDITIONAL'],
  ])('refuses and audits a caller for whom %s is %s', async (name, result) => {
    decisions = { [name]: result };
    const response = await post();
    const { error } = await response.json();
    expect(response.status).toBe(403);
    expect(error.message).toContain(name);
    expect(event.fail).toHaveBeenCalledWith({
      error: expect.objectContaining({ message: error.message }),
    });
  });

  it('refuses a caller without credentials', async () => {
    const authorization = mockCredentials.none.header();
    expect((await post({ authorization })).status).toBe(401);
  });
});
