import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseCluster } from './choices.mjs';
import { buildConfig } from './config.mjs';
import { readOptions } from './options.mjs';

const choose = (...args) =>
  chooseCluster({ clusters: [] }, readOptions(['--namespaces=shop', ...args]), {
    context: 'prod',
    url: 'https://prod.example.com',
  });

test('reads lists as people type them', () => {
  const { cluster } = choose(
    ...['--namespaces', 'Course,', 'lab', '--namespaces', ' shop; a\n'],
    ...['--features', 'Backup, repairs'],
  );
  assert.deepEqual(cluster.namespaces, ['a', 'course', 'lab', 'shop']);
  assert.deepEqual(cluster.features, ['repair', 'backups']);
});

test("accepts singular flags, and kubectl's -n", () => {
  const { cluster } = choose(
    ...['--namespace', 'a', 'b', '-n', 'c'],
    ...['--feature=repair', '--features=backups'],
  );
  assert.deepEqual(cluster.namespaces, ['a', 'b', 'c', 'shop']);
  assert.deepEqual(cluster.features, ['repair', 'backups']);
});

test("lists the namespaces of the chart's Secrets in the config", () => {
  const backstage = { listed: [], keys: {} };
  const listed = value =>
    buildConfig(
      choose('--features=repair', '--chart-secrets', value).all,
      backstage,
    ).statefulApps.clusters[0].chartSecretNamespaces;
  assert.deepEqual(listed('Shop,'), ['shop']);
  assert.equal(listed('none'), undefined);
});

test('reads a Prometheus URL or Service, and a store', () => {
  const read = text =>
    JSON.parse(JSON.stringify(choose('--prometheus', text).cluster.prometheus));
  const service = { namespace: 'monitoring', name: 'prom', port: 9090 };
  for (const text of [
    'monitoring/prom',
    ' monitoring/svc/prom:9090 ',
    'prom.monitoring.svc.cluster.local:9090',
  ]) {
    assert.deepEqual(read(text), { service });
  }
  assert.deepEqual(read('monitoring/https:prom:web'), {
    service: { ...service, scheme: 'https', port: 'web' },
  });
  assert.deepEqual(read('HTTPS://p.example.com/a/'), {
    url: 'https://p.example.com/a',
  });
  assert.equal(read('none'), null);
  assert.deepEqual(choose('--backup-store=s3://bucket/a/b/').all.backupStore, {
    type: 'awsS3',
    bucketName: 'bucket',
    bucketRootPath: 'a/b',
  });
});

for (const [args, message] of [
  ['--namespaces=team_a', /"team_a" is not a namespace name/],
  ['--namespaces=team-* --no-read-all', /requires --read-all/],
  ['--namespaces=* --features=repair', /refused in backstage/],
  ['--admin-groups=', /is empty/],
  ['--admin-groups=component:shop', /is not a group/],
  ['--features=restore', /"restore" is not a feature/],
  ['--features=', /--features is empty/],
  ['--features=,', /--features is empty/],
  ['--features=volumes', /Add repair/],
  ['--features=restore-tests', /restore-tests extends repair/],
  ['--features=snapshot', /snapshots extends repair/],
  ['--app-secrets', /Add create/],
  ['--chart-secrets=shop', /Add repair/],
  ['--features=repair --chart-secrets=mesh', /mesh to --namespaces/],
  ['--chart-secrets=', /is empty/],
  [
    '--features=repair --namespaces=backstage',
    /ServiceAccounts' own namespace/,
  ],
  ['--features=create --service-account-namespace=shop', /refused in shop/],
  ['--features=create --namespaces=kube-system', /refused in kube-system/],
  ['--prometheus=prometheus.example.com', /must be a URL/],
  ['--prometheus=svc/prometheus', /must be a URL/],
  ['--prometheus=monitoring/prom:70000', /must be a URL/],
  [
    '--prometheus=https://me:hunter2@p.example.com',
    /^(?!.*hunter2).*no credentials/,
  ],
  ['--backup-location=volume', /must be one of.*node.*storage.*remote/s],
  ['--backup-store=~/backups', /absolute directory/],
  ['--backup-store=backups', /absolute directory/],
  ['--backup-store=$HOME/backups', /absolute directory/],
  ['--context=', /--context is empty/],
  ['--name=${X}', /--name must/],
  ['--apply prod', /Unexpected argument/],
  ['--force', /Unknown option[^]*--apply/],
]) {
  test(`refuses ${args}`, () =>
    assert.throws(() => choose(...args.split(' ')), { message }));
}
