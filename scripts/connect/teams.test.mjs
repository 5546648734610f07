import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setUp } from './__testUtils__/setUp.mjs';
import { readOptions } from './options.mjs';
import { askAboutBackstage } from './questions.mjs';

const CONNECT =
  '--name prod --admin-groups platform --namespaces shop --features create,repair --apply --yes';

test('an unattended run registers the templates, and lets only administrators create', t => {
  const { connect, config } = setUp(t);
  assert.match(
    connect(CONNECT).stdout,
    /--creators team-shop=shop[^]*--namespace-owners shop=team-shop/,
  );
  const { catalog, statefulApps } = config();
  assert.equal(statefulApps.access.create, undefined);
  assert.equal(catalog.locations, undefined);
  assert.ok(
    catalog.providers.statefulAppsTemplates.names.includes('consul-cluster'),
  );
});

test('creators and owners apply to one cluster, and --add keeps the others', t => {
  const { connect, config } = setUp(t);
  connect(`${CONNECT} --creators Shop = shop --namespace-owners shop=shop`);
  connect('--add --creators billing --write');
  const { access, ownership } = config().statefulApps;
  assert.deepEqual(
    access.create,
    ['shop', 'billing'].map(it => ({
      groups: [`group:default/${it}`],
      clusters: ['prod'],
      namespaces: ['shop'],
    })),
  );
  assert.deepEqual(ownership.namespaces, {
    'prod/shop': ['group:default/shop'],
  });
  assert.match(
    connect('--creators shop= --write').stderr,
    /requires a group and a namespace/,
  );
});

test('the question about creators equals the option', async () => {
  const cluster = { features: ['create'], namespaces: ['shop'] };
  const all = { clusters: [cluster], accessRules: true };
  await askAboutBackstage(
    { saved: all, all, cluster, options: {}, backstage: {}, dockerfiles: [] },
    async () => 'shop, *=sandbox',
  );
  assert.deepEqual(
    cluster.creators,
    readOptions(['--creators', 'shop,*=sandbox']).choices.creators,
  );
});

test('a health namespace gets no write role', t => {
  const { connect, config, cluster } = setUp(t);
  connect(CONNECT);
  assert.equal(
    connect('--cluster prod --add --health-namespaces course --apply --yes')
      .status,
    0,
  );
  const accounts = cluster
    .objects()
    .filter(it => it.metadata.namespace === 'course')
    .flatMap(it => it.subjects)
    .map(it => it.name);
  assert.deepEqual([...new Set(accounts)].sort(), [
    'stateful-apps-probe',
    'stateful-apps-read',
  ]);
  const forwards = cluster
    .objects()
    .filter(it => it.roleRef?.name.includes('probe-connect'));
  assert.deepEqual(
    forwards.map(it => it.metadata.namespace),
    ['shop'],
  );
  assert.equal(config().statefulApps.create.clusters[0].useAppSecrets, true);
  assert.deepEqual(config().statefulApps.clusters[0].namespaces, [
    'shop',
    'course',
  ]);
  assert.deepEqual(config().statefulApps.repair.clusters[0].namespaces, [
    'shop',
  ]);
});

test("only the gateway's requests are quiet", t => {
  const { connect, config } = setUp(t);
  connect('-n shop --write');
  const [{ matchers }] = config().backend.logger.overrides;
  const url = new RegExp(matchers.url.slice(1, -1));
  assert.match('/api/kubernetes/stateful-apps-gateway/v1/clusters', url);
  assert.doesNotMatch('/api/kubernetes/clusters', url);
});

test("the company's lists stay, and a missing entry is printed", t => {
  const { connect, config } = setUp(t, {
    'app-config.production.yaml': `backend:\n  logger:\n    overrides: [{ level: debug }]\nstatefulApps:\n  access:\n    create: [{ groups: a, namespaces: b }]\n`,
  });
  assert.match(
    connect(`${CONNECT} --creators shop`).stdout,
    /merge by hand:\n\nbackend:[^]*stateful-apps-gateway[^]*--creators has no effect/,
  );
  assert.equal(config().statefulApps.access.create, undefined);
  assert.equal(config().backend.logger, undefined);
});

test('labels give owners only on request, with a word on what that trusts', t => {
  const { connect, config } = setUp(t);
  connect('-n shop --write');
  assert.equal(config().statefulApps.ownership, undefined);
  assert.match(
    connect('--owners-from-labels --write').stdout,
    /trusts everyone who can register a catalog entity/,
  );
  connect('--write');
  assert.deepEqual(config().statefulApps.ownership, { fromKubernetesId: true });
});

test('a namespace that is added later has no creators', t => {
  const { connect, config } = setUp(t);
  connect(`${CONNECT} --creators shop`);
  connect('--add --namespaces course --write');
  assert.deepEqual(
    config().statefulApps.repair.clusters[0].namespaces.toSorted(),
    ['course', 'shop'],
  );
  assert.deepEqual(config().statefulApps.access.create[0].namespaces, ['shop']);
  assert.match(
    connect('--creators shop=shop,course --write').stderr,
    /could be a group or a namespace/,
  );
});

test('an owner registers the create templates without write access', t => {
  const { connect, config } = setUp(t);
  connect(
    '--namespaces shop --admin-groups platform --template-owner platform --write',
  );
  assert.deepEqual(config().catalog.providers.statefulAppsTemplates.names, [
    'consul-cluster',
    'nginx-with-identities',
  ]);
  assert.equal(config().statefulApps.create, undefined);
});
