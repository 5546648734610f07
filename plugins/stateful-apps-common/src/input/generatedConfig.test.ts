import { ConfigReader } from '@backstage/config';
import { parse } from 'yaml';
import { overriddenSettings, preferOwnSettings } from './generatedConfig';

const GENERATED = `
kubernetes: { clusterLocatorMethods: [] }
permission: { enabled: true }
statefulApps:
  access: { adminGroups: [ops, former] }
  ownership: { fromKubernetesId: true, namespaces: { prod/shop: [former] } }
  repair: { enabled: true, backupKey: key }
  backups:
    schedule: 6h
    store: { type: awsS3, bucketName: b, bucketRootPath: p }
`;

const load = (own: string, { production = '{}', local = '{}' } = {}) =>
  ConfigReader.fromConfigs(
    Object.entries({
      'app-config.yaml': own,
      'app-config.production.yaml': production,
      'app-config.stateful-apps.yaml': GENERATED,
      'app-config.local.yaml': local,
    }).map(([context, text]) => ({ context, data: parse(text) })),
  );

it.each([
  ['repair: { enabled: false }', { enabled: false, backupKey: 'key' }],
  ['access: { adminGroups: [ops] }', { adminGroups: ['ops'] }],
  ['access: { adminGroups: [] }', { adminGroups: [] }],
  ['access: { adminGroups: null }', {}],
  ['access: policy', 'policy'],
  [
    'ownership: { fromKubernetesId: false, namespaces: { shop: new } }',
    { fromKubernetesId: false, namespaces: { shop: 'new' } },
  ],
  [
    'backups: { schedule: 1h, store: { directory: /a } }',
    { schedule: '1h', store: { directory: '/a' } },
  ],
])('applies %s from an earlier file', (edit, expected) => {
  const text = `statefulApps: { ${edit} }`;
  const key = `statefulApps.${edit.split(':')[0]}`;
  for (const config of [load(text), load('{}', { production: text })]) {
    const warn = jest.fn();
    expect(preferOwnSettings(config, warn).get(key)).toEqual(expected);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(key));
    expect(overriddenSettings(config)).toEqual([]);
  }
});

it.each([
  'statefulApps:',
  'statefulApps: { repair: null, history: { retention: 9d } }',
  'statefulApps: { backups: { store: { bucketName: b, region: r } } }',
  'permission: { enabled: "true" }',
])('finds no conflict with %s', own => {
  const config = load(own);
  expect(preferOwnSettings(config)).toBe(config);
  expect(overriddenSettings(config)).toEqual([]);
});

it("keeps the order of the user's files", () => {
  const set = (schedule: string) =>
    `statefulApps: { backups: { schedule: ${schedule} } }`;
  const scheduleWith = (others: object) =>
    preferOwnSettings(load(set('1h'), others)).get(
      'statefulApps.backups.schedule',
    );
  expect(scheduleWith({ production: set('6h') })).toBe('6h');
  expect(scheduleWith({ production: set('2h') })).toBe('2h');
  expect(scheduleWith({ production: set('2h'), local: set('3h') })).toBe('3h');
});

it("reports other plugins' keys, and reads them as those plugins do", () => {
  const config = preferOwnSettings(
    load(`
permission: { enabled: false }
kubernetes: { clusterLocatorMethods: [{ type: catalog }] }
statefulApps: { repair: { enabled: false } }`),
  );
  expect(config.get('permission.enabled')).toBe(true);
  expect(overriddenSettings(config)).toEqual([
    expect.stringMatching(/^kubernetes.clusterLocatorMethods in app-config.y/),
    expect.stringMatching(/^permission.enabled in app-config.yaml has no eff/),
  ]);
});
