import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import createKnex from 'knex';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { startPlugin } from '../__testUtils__/startPlugin';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';
import { startExporter } from '../metrics/__testUtils__/startExporter';

jest.setTimeout(120_000);

const text = async (url, method = 'GET') =>
  (await fetch(url, { method })).text();
const start = options =>
  startPlugin({ gateway: new FakeGateway(), ...options });

let exporter;
let running;
beforeEach(async () => {
  exporter = await startExporter('documented');
});
afterEach(async () => {
  await running?.stop();
  running = undefined;
  await exporter.stop();
});

const failed = async () =>
  (await exporter.scrape()).series
    .filter(it => it.labels.feature && it.value === 1)
    .map(it => it.labels.feature);

it('shows apps beside five mistakes, and gives their causes only in the setup check', async () => {
  const cutKey = testKey(1).slice(0, -4);
  running = await BackupDriver.start({
    backups: { keys: [cutKey], schedule: '1h' },
    consul: [{ namespace: 'shop', name: 'secret-app' }],
    chain: {
      configure(config) {
        config.statefulApps.create.clusters[0].namespaces = [
          'course',
          'team_a',
        ];
        config.statefulApps.notifications = { delay: 60 };
        delete config.statefulApps.repair.clusters[0].serviceAccountToken;
        return config;
      },
    },
  });
  const [{ url }] = running.backends;
  const fleet = await running.during(text(`${url}/apps`));
  const setup = await running.during(text(`${url}/setup/check`, 'POST'));

  expect(await failed()).toEqual([
    'consul-access',
    'token',
    'create',
    'backup',
    'notifications',
  ]);
  expect(fleet).toContain(
    'Backups are disabled, because the configuration has a mistake.',
  );
  for (const cause of [
    'keys[0] is incomplete',
    'has no token',
    'secret-app',
    'delay is 60',
  ]) {
    expect(setup).toContain(cause);
    expect(fleet).not.toContain(cause);
  }
  expect(setup + fleet).not.toContain(cutKey.slice(20));
  expect(
    (await exporter.scrape()).values('backup_ok', {
      k8s_statefulset_name: running.set,
    }),
  ).toEqual([0]);
  // The catalog keeps its components if it gets no list.
  expect((await fetch(`${url}/entities`)).status).toBe(503);
});

it('disables only itself on MySQL', async () => {
  running = await start({
    features: [
      mockServices.database.factory({ knex: createKnex({ client: 'mysql2' }) }),
    ],
  });

  expect((await fetch(`${running.url}/apps`)).status).toBe(503);
  expect(await text(`${running.url}/setup/check`, 'POST')).toMatch(
    /MySQL.*backend\.database\.plugin\.stateful-apps/,
  );
  expect(await failed()).toEqual(['plugin']);
});

describe('while its database is down', () => {
  let clock;
  let knex;
  let getClient;

  beforeEach(() => {
    clock = new ManualClock();
    knex = createKnex({
      client: 'better-sqlite3',
      connection: ':memory:',
      useNullAsDefault: true,
    });
    getClient = jest.fn().mockRejectedValue(new Error('ECONNREFUSED db:5432'));
  });
  afterEach(async () => {
    await running?.stop();
    running = undefined;
    await knex.destroy();
  });

  const startWithout = (config?) =>
    clock.advanceUntil(
      start({
        clock,
        config,
        features: [
          createServiceFactory({
            service: coreServices.database,
            deps: {},
            factory: () => ({ getClient }),
          }),
        ],
      }),
      2_000,
    );

  it('answers 503, and starts once the database is back', async () => {
    running = await startWithout();
    await clock.advance(30 * 60_000);
    const response = await fetch(`${running.url}/apps`);
    expect(response.status).toBe(503);
    expect(await response.text()).toMatch(/^(?!.*5432).*keeps trying/);
    expect(await text(`${running.url}/setup/check`, 'POST')).toContain(
      'db:5432',
    );
    expect(await failed()).toEqual(['plugin']);

    getClient.mockResolvedValue(knex);
    await clock.advanceUntil(running.ready('/apps'), 500);
    expect(await text(`${running.url}/apps`)).not.toContain('disabled');
    expect(await failed()).toEqual([]);
    expect(
      await text(`${running.url}/.well-known/backstage/permissions/metadata`),
    ).toContain('stateful-apps.app.read');
  });

  it('stays disabled if the database turns out to be unsupported', async () => {
    running = await startWithout();
    getClient.mockResolvedValue(createKnex({ client: 'mysql2' }));
    await clock.advance(10_000);

    expect(await text(`${running.url}/setup/check`, 'POST')).toMatch(
      /^(?!.*5432).*MySQL/,
    );
    expect(await failed()).toEqual(['plugin']);
  });

  it('stops retrying at shutdown', async () => {
    await (await startWithout()).stop();
    getClient.mockClear();
    await clock.advance(60_000);
    expect(getClient).not.toHaveBeenCalled();
  });

  it('fails the startup if the company asks for that', async () => {
    const plugins = { 'stateful-apps': { onPluginBootFailure: 'abort' } };
    await expect(
      startWithout({ backend: { startup: { plugins } } }),
    ).rejects.toThrow('db:5432');
    getClient.mockClear();
    await clock.advance(60_000);
    expect(getClient).not.toHaveBeenCalled();
  });
});

it.each([{ access: { adminGroups: ['platform'] } }, { acess: {} }])(
  'hides the cause from others while it is disabled: %j',
  async rules => {
    const gateway = new FakeGateway();
    const watch = { clusters: [{ name: 'prod', namespace: 'shop' }] };
    running = await start({
      gateway,
      config: { statefulApps: { ...rules, watch } },
    });

    expect(await text(`${running.url}/apps`)).toContain('failed to start');
    expect(await text(`${running.url}/setup/check`, 'POST')).not.toContain(
      'Unknown config key',
    );
    expect(gateway.requests).toBe(0);
  },
);

it('fails the startup if the company asks for that', async () => {
  const config = {
    backend: {
      startup: {
        plugins: { 'stateful-apps': { onPluginBootFailure: 'abort' } },
      },
    },
    statefulApps: { notifications: { delay: 60 } },
  };
  await expect(start({ config })).rejects.toThrow('notifications.delay is 60');
});

it('answers 503 and names the permission check if that fails', async () => {
  const authorizeConditional = () =>
    Promise.reject(new Error('Request failed with 500'));
  running = await start({
    permissions: mockServices.permissions.mock({ authorizeConditional }),
  });
  const response = await fetch(`${running.url}/apps`);

  expect(response.status).toBe(503);
  expect(await response.text()).toContain(
    'permission check for stateful-apps.app.read failed',
  );
});
