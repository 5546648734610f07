import { ConfigReader } from '@backstage/config';
import { FaultBoundary } from '@stateful-apps/backstage-plugin-common/internal';
import { parse } from 'yaml';
import { readNotificationSettings } from '../notifications/createNotifications';
import { readMustSurvive } from '../protection/settings';
import { safeConfig } from './safeConfig';

async function failed(settings: string, others = '{}') {
  const config = new ConfigReader({
    permission: { enabled: true },
    statefulApps: parse(`{ ${settings} }`),
    ...parse(others),
  });
  const boundary = new FaultBoundary({ config, logger: { error() {} } });
  await safeConfig(config, boundary).catch(it => boundary.report('plugin', it));
  return boundary.faults.map(it => it.feature).join(' ');
}

it.each([
  ['access: null, adminGroups: [a]', 'access'],
  ['repair: { access: { adminGroups: [a] } }', 'access'],
  ['repair: { adminGroups: [a] }', 'access'],
  ['defaultLabels: { access: { adminGroups: [a] } }', 'access'],
  ['create: [{ groups: a }]', 'access create'],
  ['access: { create: [{ groups: a, namespaces: a }], clusters: b }', 'access'],
  ['access: { service: [] }', 'access'],
  ['allowedImages: [a]', 'create'],
  ['recoveryChecks: false', 'repair'],
  ['backups: { last: 500 }', 'backup-retention'],
  ['snapshots: { daily: 30 }', 'snapshot-retention'],
  ['snapshots: { retention: { dialy: 30 } }', 'snapshot-retention'],
  ['snapshots: { retention: { last: 0 } }', 'snapshot-retention'],
  ['snapshots: { enabled: sometimes }', 'snapshots'],
  ['backups: { directory: a }', 'backup'],
  ['repair: { store: { directory: a } }', 'backup'],
  ['rehearsal: { retention: { last: 500 } }', 'backup-retention'],
  ['watch: { clusters: [{ name: a }], namespaces: b }', 'plugin'],
  ['statefulApps: {}', 'plugin'],
  // Several settings could be meant.
  ['retention: 90d', 'backup-retention snapshot-retention history-retention'],
  [
    'retention: { last: 9 }, history: { retention: 9d }',
    'backup-retention snapshot-retention',
  ],
  ['enabled: true, create: { enabled: false }', ''],
  ['namespaces: b, watch: { clusters: [{ name: a }] }', 'ownership'],
  // These are no misplaced limits.
  ['later: { last: 1 }, backups: { compression: true }', ''],
  ['clusters: [{ name: a, region: b }]', ''],
  ['backups: { store: { copyLocaton: node } }', ''],
  ['backups: { copyLocation: node }', ''],
  ['backups: { enabled: false, rehearsal: { enabled: true } }', ''],
  ['defaultLabels: { access: a, accountId: b, retention: c }', ''],
  ['ownership: { namespaces: { watch: [a], history: b } }', ''],
])('with { %s }, closes "%s"', async (settings, features) => {
  expect(await failed(settings)).toBe(features);
});

it("tells a section outside statefulApps from another plugin's", async () => {
  expect(await failed('', 'access: { adminGroups: [a] }')).toBe('access');
  expect(await failed('', 'access: { requests: true }')).toBe('');
  expect(await failed('', 'store: { type: redis, host: a }')).toBe('');
});

it.each([
  ['labels: { team: data }', ''],
  ['labels: { team: Data Platform }', 'create'],
  ['nginx: { labels: { team: Data Platform } }', 'create'],
  ['consul: { datacenter: eu 1 }', 'create'],
])('with the defaults { %s }, closes "%s"', async (defaults, features) => {
  const enabled = 'enabled: true, clusters: [{ name: a, namespaces: b }]';
  expect(
    await failed(`create: { ${enabled}, defaults: { ${defaults} } }`),
  ).toBe(features);
});

it.each([
  [{ delay: 0 }, true],
  [{ delay: 'soon', enabled: true }, true],
  [{ enabled: 'sometimes' }, true],
  [{ delay: 0, enabled: false }, false],
])(
  'reports %j, and uses the default delay',
  async (notifications, isEnabled) => {
    const config = new ConfigReader({ statefulApps: { notifications } });
    const boundary = new FaultBoundary({ config, logger: { error() {} } });
    expect(
      readNotificationSettings(await safeConfig(config, boundary)),
    ).toEqual({
      ...readNotificationSettings(new ConfigReader({})),
      isEnabled,
    });
    expect(boundary.faults).toMatchObject([{ feature: 'notifications' }]);
  },
);

it.each([
  [{ mustSurvive: ['cluster', 'zone'] }, 'pvc node cluster', 1],
  [{ mustSurvive: ['pvc', 'nod'] }, 'pvc node', 1],
  [{ mustSurvive: [] }, 'pvc node', 1],
  ['cluster', 'pvc node', 1],
  [{ mustSurvive: ' Cluster; PVCs, pvc' }, 'pvc cluster', 0],
  [{ mustSurvive: ['pvc'] }, 'pvc', 0],
])(
  'with the protection %j, requires %s',
  async (protection, losses, faults) => {
    const config = new ConfigReader({ statefulApps: { protection } });
    const boundary = new FaultBoundary({ config, logger: { error() {} } });
    const safe = await safeConfig(config, boundary);
    expect(readMustSurvive(safe)?.join(' ')).toBe(losses);
    expect(boundary.faults).toHaveLength(faults);
  },
);
