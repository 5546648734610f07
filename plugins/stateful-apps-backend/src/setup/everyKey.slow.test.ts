import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import {
  accessScope,
  CONFIG_KEYS,
  FaultBoundary,
  parseAccessRules,
} from '@stateful-apps/backstage-plugin-common/internal';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPracticeCluster } from 'practice-cluster';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { BACKUP_KEY, startChain } from '../__testUtils__/startChain';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';
import { readRetention } from '../consulBackups/repository/createBackupStorage';
import { readBackupSettings } from '../protection/settings';
import { readSnapshotRetention } from '../protection/snapshotSettings';
import { readBackupStore } from '../consulBackups/stores/readBackupStore';
import { readAllowedImages, readCreateSettings } from '../create/settings';
import { readDuration } from '../lib/durationSettings';
import { readRepairSettings } from '../lib/repairSettings';
import { readWatchScope } from '../watch/watchScope';
import { safeConfig } from './safeConfig';

const directory = join(tmpdir(), 'stateful-apps-unused-store');
const scope = () => ({ name: 'practice', namespaces: ['shop'] });
const writes = () => ({
  enabled: true,
  clusters: [{ ...scope(), serviceAccountToken: 'a-token' }],
});

/** Stricter than every default, so that a fallback to one shows. */
const strict = () => ({
  access: {
    adminGroups: ['platform'],
    create: [{ groups: ['shop'], namespaces: ['shop'] }],
    services: [{ subjects: ['ci'], namespaces: ['shop'] }],
  },
  clusters: [
    {
      name: 'practice',
      consul: [
        { namespace: 'shop', name: 'kv', token: 't', allowPlainHttp: true },
      ],
    },
  ],
  watch: { clusters: [scope()] },
  create: {
    ...writes(),
    allowedImages: ['nginx:*'],
    allowedSettings: { labels: ['team'] },
  },
  repair: { ...writes(), backupKey: BACKUP_KEY },
  backups: {
    ...writes(),
    keys: [testKey(1)],
    store: { directory },
    retention: { last: 500, safetyDays: 500 },
  },
  snapshots: { enabled: true, retention: { last: 500 } },
  history: { retention: '500d' },
});

const pathsOf = keys =>
  Object.entries(keys).flatMap(([key, children]) => [
    key,
    ...pathsOf(children).map(it => `${key}.${it}`),
  ]);

const MISTAKES = {
  'a nested list': (parent, key) => {
    parent[key] = [[{ x: 1 }]];
  },
  'a word': (parent, key) => {
    parent[key] = 'not_valid!';
  },
  'a misspelt key': (parent, key) => {
    parent[`${key}x`] = parent[key];
    delete parent[key];
  },
};

function broken(path, mistake) {
  const config = { permission: { enabled: true }, statefulApps: strict() };
  const keys = path.split('.');
  const parent = keys
    .slice(0, -1)
    .reduce((it, key) => [(it[key] ??= {})].flat()[0], config);
  MISTAKES[mistake](parent, keys.at(-1));
  return JSON.parse(JSON.stringify(config));
}

/** What the backend would allow or delete beyond the strict config. */
async function widened(data) {
  const given = new ConfigReader(data);
  const boundary = new FaultBoundary({
    config: given,
    logger: mockServices.logger.mock(),
  });
  const config = await safeConfig(given, boundary).catch(() => undefined);
  if (!config) return [];
  const rules = parseAccessRules(config.getOptional('statefulApps.access'));
  const create = readCreateSettings(config);
  const backups = readBackupSettings(config);
  const retention = readRetention(config);
  const lists = [
    ...(readWatchScope(config)?.values() ?? [undefined]),
    ...[...create.clusters.values()].map(it => it.namespaces),
    ...readRepairSettings(config, {
      isDatabaseTemporary: false,
    }).clusters.values(),
    ...backups.clusters.values(),
  ];
  const found = {
    access:
      !rules ||
      ['setup.check', 'app.create', 'snapshot.download'].some(
        it =>
          accessScope(rules, `stateful-apps.${it}`, ['user:default/stranger'])
            .length > 0,
      ),
    namespaces: lists.some(list => !list || list.some(it => it !== 'shop')),
    images: !readAllowedImages(config),
    settings: !create.off && !create.allowedSettings?.labels,
    store:
      !backups.disabled &&
      readBackupStore(config).store.location.endsWith('stateful-apps-backups'),
    backups:
      !backups.disabled && Math.min(retention.last, retention.safetyDays) < 500,
    snapshots:
      config.getOptional('statefulApps.snapshots.enabled') === true &&
      readSnapshotRetention(config).last < 500,
    history: readDuration(config, 'history.retention') < 499 * 86_400_000,
  };
  return Object.keys(found).filter(key => found[key]);
}

let cluster;
let database;
beforeAll(async () => {
  cluster = await startPracticeCluster({ manualClock: true });
  database = await openFileDatabase();
});
afterAll(() => Promise.all([cluster.close(), database.close()]));

it('finds the defaults wider than the strict config', async () => {
  expect(await widened({})).toEqual([
    'access',
    'namespaces',
    'images',
    'history',
  ]);
});

/** Each object in a config, with the objects around it. */
const placesIn = (value, above = []) =>
  [value]
    .flat()
    .filter(it => typeof it === 'object')
    .flatMap(object => [
      { object, above },
      ...Object.values(object).flatMap(it => placesIn(it, [...above, object])),
    ]);

it('allows no more with a key at any other depth, unless it is ambiguous', async () => {
  const config = { statefulApps: strict() };
  const places = placesIn(config);
  const wider = [];
  for (const from of places.slice(1)) {
    for (const [key, value] of Object.entries(from.object)) {
      delete from.object[key];
      for (const { object, above } of placesIn(config)) {
        const isInBranch =
          from.above.includes(object) || above.includes(from.object);
        if (!isInBranch || key in object) continue;
        object[key] = value;
        const data = { permission: { enabled: true }, ...config };
        for (const what of await widened(JSON.parse(JSON.stringify(data))))
          wider.push(`${key} at depth ${above.length}: ${what}`);
        delete object[key];
      }
      from.object[key] = value;
    }
  }
  expect(wider.sort()).toEqual([
    // Outside statefulApps, these words can be another plugin's.
    'clusters at depth 0: namespaces',
    'labels at depth 0: settings',
    'last at depth 0: backups',
    'namespaces at depth 0: namespaces',
    // Several lists could be meant, so viewing continues.
    'namespaces at depth 1: namespaces',
  ]);
});

it.each(pathsOf({ statefulApps: CONFIG_KEYS }))(
  'starts Backstage, and allows no more, with a mistake in %s',
  async path => {
    for (const mistake of Object.keys(MISTAKES))
      expect([mistake, await widened(broken(path, mistake))]).toEqual([
        mistake,
        [],
      ]);

    const chain = await startChain(cluster, {
      configure: () => broken(path, 'a nested list'),
      features: [
        mockServices.database.factory({
          knex: database.knex,
          migrations: { skip: false },
        }),
      ],
    });
    try {
      expect((await fetch(`${chain.url}/../kubernetes/clusters`)).status).toBe(
        200,
      );
      const { status } = await fetch(`${chain.url}/apps`);
      const decidesWatches =
        /^statefulApps(\.watch.*|\.clusters(\.name)?)?$/.test(path);
      expect(decidesWatches ? [200, 503] : [200]).toContain(status);
    } finally {
      await chain.stop();
    }
  },
);
