import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setUp } from './__testUtils__/setUp.mjs';
import { CHOICES_FILE } from './choices.mjs';

const saved = (cluster, all) => ({
  [CHOICES_FILE]: JSON.stringify({
    clusters: [
      {
        name: 'prod',
        namespaces: ['shop'],
        features: ['repair'],
        serviceAccountNamespace: 'backstage',
        url: 'https://prod.example.com',
        ...cluster,
      },
    ],
    ...all,
  }),
});

const KUBERNETES_CLUSTER = {
  name: 'prod',
  url: 'https://prod.example.com',
  authProvider: 'serviceAccount',
  serviceAccountToken: '${STATEFUL_APPS_PROD_READ_TOKEN}',
};

test('choices without dedicated are migrated once, and keep their cluster and watch', t => {
  const { repo, config, connect } = setUp(t, saved());
  connect('--context lab -n course --write');
  const { kubernetes, statefulApps } = config();
  assert.deepEqual(kubernetes.clusterLocatorMethods, []);
  assert.deepEqual(statefulApps.watch.clusters, [
    { name: 'prod', namespaces: ['shop'] },
    { name: 'lab', namespaces: ['course'] },
  ]);
  assert.deepEqual(
    statefulApps.clusters.map(it => it.url),
    ['https://prod.example.com', 'https://lab.example.com'],
  );
  const { clusters } = JSON.parse(repo.read(CHOICES_FILE));
  assert.ok(clusters.every(it => it.dedicated));

  const before = repo.snapshot();
  connect('--context lab --write');
  assert.deepEqual(repo.snapshot(), before);
});

test('an earlier migration no longer gives the Kubernetes plugin the read token', t => {
  const clusterLocatorMethods = [
    { type: 'config', clusters: [KUBERNETES_CLUSTER] },
  ];
  const { repo, config, connect } = setUp(
    t,
    saved(
      { dedicated: true, keepsReadAccount: true },
      { clusterLocatorMethods },
    ),
  );
  connect('--write');
  const { kubernetes, statefulApps } = config();
  assert.deepEqual(kubernetes.clusterLocatorMethods, []);
  assert.equal(statefulApps.clusters[0].url, KUBERNETES_CLUSTER.url);
  assert.doesNotMatch(repo.read(CHOICES_FILE), /clusterLocatorMethods/);
});

test('--read-all neither widens nor revokes a token that the Kubernetes plugin may hold', t => {
  const { cluster, config, connect } = setUp(t, saved());
  assert.equal(connect('--read-all --apply -y').status, 0);
  assert.equal(config().statefulApps.watch, undefined);
  assert.deepEqual(
    cluster
      .objects()
      .filter(it => it.roleRef?.name === 'stateful-apps-read.backstage')
      .map(it => it.metadata.namespace),
    ['shop'],
  );
});

test('saved owners from labels stay, and allowMissingTokens is not written', t => {
  const all = { ownersFromLabels: true, allowMissingTokens: true };
  const { config, connect } = setUp(t, saved({ dedicated: true }, all));
  connect('--write');
  const { ownership, ...others } = config().statefulApps;
  assert.deepEqual(ownership, { fromKubernetesId: true });
  assert.deepEqual(Object.keys(others), ['clusters', 'repair']);
});

test("the exported policy's default does not leave all to a later policy", t => {
  const all = { accessRules: false };
  const { repo, config, connect } = setUp(t, saved({ dedicated: true }, all));
  connect('--write');
  repo.write('packages/backend/src/index.ts', 'backend.add(ours);\n');
  connect('--write');
  assert.equal(config().statefulApps.access, undefined);
});

test('an installation on the default store is told to copy its backups', t => {
  const { repo, connect } = setUp(t);
  connect('-n shop --features backups --backup-store /b --write');
  const { backupStore, ...choices } = JSON.parse(repo.read(CHOICES_FILE));
  repo.write(CHOICES_FILE, JSON.stringify(choices));
  const copy = /Copy them to the new store before you redeploy/;
  assert.match(connect('--write').stderr, copy);
  assert.match(
    connect(`--backup-store ${backupStore.directory} --write`).stdout,
    copy,
  );
});
