import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ConfigReader } from '@backstage/config';
import { setUp } from './__testUtils__/setUp.mjs';
import { ALLOW_ALL } from './backstage.mjs';

const INDEX = 'packages/backend/src/index.ts';
const ALLOWING = { [INDEX]: `backend.add(import('${ALLOW_ALL}'));\n` };
const BACKUPS = '-n shop --features repair,backups --write';
const ALL = `${BACKUPS} --admin-groups ops,former --owners-from-labels --namespace-owners shop=former --backup-store s3://bucket/path`;

const OWN = `
kubernetes: { clusterLocatorMethods: [{ type: catalog }] }
permission: { enabled: false }
backend: { server: { requestTimeout: { hours: 1 } } }
statefulApps:
  access: { adminGroups: [ops] }
  ownership: { fromKubernetesId: { $env: UNSET }, namespaces: { shop: new } }
  repair: { enabled: '\${UNSET}', clusters: [] }
  backups: { store: { directory: { $file: missing.txt } } }
`;

for (const file of ['app-config.yaml', 'app-config.production.yaml']) {
  test(`writes no key that is later set in ${file}, even by an unset variable`, t => {
    const { repo, config, connect } = setUp(t);
    connect(ALL);
    const keys = [
      ...['kubernetes', 'permission', 'backend.server'],
      ...['access.adminGroups', 'ownership', 'backups.store'].map(
        it => `statefulApps.${it}`,
      ),
      ...['statefulApps.repair.enabled', 'statefulApps.repair.clusters'],
    ];
    const written = () => keys.filter(it => new ConfigReader(config()).has(it));
    assert.deepEqual(written(), keys);

    repo.write(file, OWN);
    const { stdout } = connect('--write');
    assert.deepEqual(written(), []);
    assert.ok(stdout.includes(`${file} sets statefulApps.repair.enabled`));
    assert.equal(config().statefulApps.backups.enabled, true);
  });
}

for (const file of ['app-config.staging.yaml', 'app-config.local.yaml']) {
  test(`${file} takes nothing from production`, t => {
    const { repo, config, connect } = setUp(t, ALLOWING);
    connect(ALL);
    const before = config();
    repo.write(file, OWN.slice(OWN.indexOf('statefulApps')));
    connect('--write');
    assert.deepEqual(config(), before);
  });

  test(`administrators in ${file} enable no feature`, t => {
    const { config, connect } = setUp(t, {
      ...ALLOWING,
      [file]: 'statefulApps: { access: { adminGroups: [ops] } }',
    });
    connect('-n shop --features repair --write');
    const { access, repair } = config().statefulApps;
    assert.deepEqual([access, repair.enabled], [{ adminGroups: [] }, false]);
  });
}

test("the rules stay on where production's administrators are not loaded", t => {
  const { config, connect } = setUp(t, {
    ...ALLOWING,
    'app-config.production.yaml':
      'statefulApps: { access: { adminGroups: [ops] } }',
  });
  connect('-n shop --features repair --write');
  assert.deepEqual(config().statefulApps.access, {});
});

test('nothing leaves the features to the allow-all policy', t => {
  const { repo, config, connect } = setUp(t, ALLOWING);
  connect('-n shop --features repair --no-access-rules --write');
  assert.equal(config().statefulApps.access, undefined);
  repo.write('app-config.yaml', 'statefulApps: { access: policy }');
  connect('--admin-groups ops --write');
  assert.equal(config().statefulApps.repair.enabled, false);
});

test('refuses backups without a store, and changes nothing', t => {
  const store = value => `statefulApps: { backups: { store: ${value} } }`;
  for (const [files, message] of [
    [{}, /no store.*--backup-store/],
    [{ 'app-config.yaml': store('{ region: eu }') }, /no store/],
    [{ 'app-config.staging.yaml': store('{ directory: /b }') }, /no store/],
    [{ 'app-config.yaml': store('{ directory: ~/b }') }, /not absolute/],
  ]) {
    const { repo, cluster, connect } = setUp(t, files);
    const before = repo.snapshot();
    assert.match(connect(`${BACKUPS} --apply -y`).stderr, message);
    assert.deepEqual([repo.snapshot(), cluster.writes()], [before, '']);
  }
});

test("accepts the user's store, and writes neither a store nor a schedule", t => {
  const own =
    'statefulApps:\n  backups:\n    store:\n      directory: ${UNSET}\n';
  for (const [files, args] of [
    [{ 'app-config.production.yaml': own }, BACKUPS],
    [{ [INDEX]: 'deps: { stores: backupStoreExtensionPoint }' }, BACKUPS],
    [{}, `${BACKUPS} --backup-store own`],
  ]) {
    const { config, connect } = setUp(t, files);
    connect(args);
    assert.deepEqual(Object.keys(config().statefulApps.backups), [
      'enabled',
      'keys',
      'clusters',
    ]);
  }
});

test('a file that is missing on this host affects only its own key', t => {
  const { config, connect } = setUp(t, {
    'app-config.yaml': `
integrations: { github: [{ apps: [{ $include: credentials.yaml }] }] }
statefulApps: { ownership: { $include: owners.yaml } }
`,
  });
  connect('-n shop --owners-from-labels --write');
  assert.deepEqual(Object.keys(config().statefulApps), ['clusters']);
});

test('names invalid YAML without quoting it, and refuses if production loads it', t => {
  const text = 'a: b\ntoken: canary: [\n';
  const { repo, connect } = setUp(t, { 'app-config.helm.yaml': text });
  const skipped = connect('-n shop --write');
  assert.match(skipped.stdout, /helm.yaml is not valid YAML in line 2/);
  repo.write('app-config.yaml', text);
  const refused = connect('--write');
  assert.match(refused.stderr, /app-config.yaml is not valid YAML in line 2/);
  assert.deepEqual([skipped.status, refused.status], [0, 1]);
  assert.doesNotMatch(JSON.stringify([skipped, refused]), /canary/);
});

test("outside a repository, the Kubernetes plugin's clusters are not emptied unasked", t => {
  const { repo, config, connect } = setUp(t);
  rmSync(join(repo.path, 'backstage.json'));
  assert.match(connect('-n shop --write').stdout, /--listed.*--no-listed/);
  assert.equal(config().kubernetes, undefined);
  connect('--no-listed --write');
  assert.deepEqual(config().kubernetes.clusterLocatorMethods, []);
});
