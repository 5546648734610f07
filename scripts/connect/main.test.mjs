import assert from 'node:assert/strict';
import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { identityToRecipient } from 'age-encryption';
import { parseAllDocuments } from 'yaml';
import { setUp } from './__testUtils__/setUp.mjs';
import { ALLOW_ALL } from './backstage.mjs';
import { CONFIG_FILE } from './configFiles.mjs';
import { fingerprint, readSecrets, SECRETS_FILE } from './secrets.mjs';

const ALL =
  '--namespaces shop,course --features create,repair,backups,volumes --backup-store /backups';
const BACKUPS =
  '--namespaces shop --features repair,backups --backup-store /backups';

test('by default prints YAML with read access, and changes nothing', t => {
  const { repo, cluster, connect } = setUp(t);
  const before = repo.snapshot();
  const { status, stdout } = connect('--namespaces shop,no,123');
  const documents = parseAllDocuments(stdout, { version: '1.1' }).map(it =>
    it.toJS(),
  );
  const config = documents.pop();

  assert.equal(status, 0);
  assert.deepEqual(
    [
      ...new Set(
        documents.flatMap(it => it.rules ?? []).flatMap(it => it.verbs),
      ),
    ].sort(),
    ['get', 'list', 'watch'],
  );
  assert.deepEqual(Object.keys(config.statefulApps), ['clusters']);
  assert.deepEqual(config.statefulApps.clusters[0].namespaces, [
    '123',
    'no',
    'shop',
  ]);
  assert.deepEqual([repo.snapshot(), cluster.writes()], [before, '']);
});

test('enables scheduled snapshots only as their own feature', t => {
  const { connect } = setUp(t);
  const snapshotsOf = options =>
    parseAllDocuments(connect(options).stdout).at(-1).toJS().statefulApps
      .snapshots;
  assert.equal(snapshotsOf(ALL), undefined);
  assert.deepEqual(snapshotsOf(`${ALL} --features snapshots`), {
    enabled: true,
  });
});

test('allows unattended restore tests only as their own feature', t => {
  const { connect } = setUp(t);
  const testsOf = options =>
    parseAllDocuments(connect(options).stdout).at(-1).toJS().statefulApps
      .restoreTests;
  assert.equal(testsOf(`${ALL} --features snapshots`), undefined);
  assert.deepEqual(testsOf(`${ALL} --features restore-tests`), {
    unattended: true,
  });
});

test('offers Velero, and grants reading it only in its namespace', t => {
  const { cluster, config, connect } = setUp(t);
  cluster.edit(objects => [
    ...objects,
    {
      kind: 'BackupStorageLocation',
      metadata: { name: 'default', namespace: 'monitoring' },
    },
  ]);
  const bound = () =>
    cluster
      .objects()
      .filter(it => it.roleRef?.name.includes('velero'))
      .map(it => it.metadata.namespace);
  const [, offer] =
    /run connect again with (--add .*?)\. /.exec(
      connect('--read-all --apply -y').stdout,
    ) ?? [];
  assert.deepEqual(bound(), []);

  const { status, stdout, stderr } = connect(`${offer} --apply -y`);
  assert.equal(status, 0, stdout + stderr);
  assert.deepEqual(bound(), ['monitoring']);
  assert.deepEqual(config().statefulApps.velero, {
    namespaces: ['monitoring'],
  });
});

test('applies once, keeps secrets out of sight, and removes only its own bindings', async t => {
  const { repo, cluster, config, connect } = setUp(t, { '.dockerignore': '' });
  const first = connect(`${ALL} --prometheus monitoring/prometheus --apply -y`);
  assert.equal(first.status, 0, first.stdout + first.stderr);
  assert.match(
    first.stdout,
    /API server https:\/\/prod\.example\.com\n\ncreate +Namespace backstage/,
  );

  const secrets = readSecrets(repo.path);
  assert.match(
    await identityToRecipient(secrets.STATEFUL_APPS_AGE_KEY),
    /^age1/,
  );
  assert.deepEqual(
    [...new Set(repo.read(CONFIG_FILE).match(/(?<=\$\{)\w+/g))].sort(),
    Object.keys(secrets).sort(),
  );
  const visible =
    first.stdout + repo.snapshot().filter(([file]) => file !== SECRETS_FILE);
  assert.deepEqual(
    Object.values(secrets).filter(it => visible.includes(it)),
    [],
  );
  assert.equal(statSync(join(repo.path, SECRETS_FILE)).mode & 0o777, 0o600);
  assert.equal(repo.read('.gitignore'), `node_modules\n${SECRETS_FILE}*\n`);
  assert.equal(repo.read('.dockerignore'), `${SECRETS_FILE}*\n`);
  assert.equal(config().statefulApps.repair.enabled, true);

  const before = [repo.snapshot(), cluster.writes()];
  assert.match(
    connect('--apply').stdout,
    /cluster is up to date[^]*files are up to date/,
  );
  assert.deepEqual([repo.snapshot(), cluster.writes()], before);

  const foreign = {
    kind: 'RoleBinding',
    metadata: { namespace: 'course', name: 'theirs' },
  };
  cluster.edit(objects => [...objects, foreign]);
  assert.equal(
    connect('--namespaces shop --features none --apply -y').status,
    0,
  );
  const left = cluster.objects().filter(({ kind }) => kind.endsWith('Binding'));
  assert.deepEqual(
    left.filter(it => it.metadata.namespace === 'course'),
    [foreign],
  );
  assert.doesNotMatch(JSON.stringify(left), /repair|create|backup/);
  assert.deepEqual(readSecrets(repo.path), secrets);
});

test('replaces only the token whose Secret was deleted', t => {
  const { repo, cluster, connect } = setUp(t);
  connect('--namespaces shop --apply -y');
  const before = readSecrets(repo.path);
  cluster.edit(objects =>
    objects.filter(it => it.metadata.name !== 'stateful-apps-probe-token'),
  );

  assert.match(connect('--apply -y').stdout, /revokes all its tokens/);

  const after = readSecrets(repo.path);
  assert.deepEqual(
    Object.keys(before).filter(name => before[name] !== after[name]),
    ['STATEFUL_APPS_PROD_PROBE_TOKEN'],
  );
});

test('changes nothing without a confirmation or with a mistyped namespace', t => {
  const { repo, cluster, connect } = setUp(t);
  const before = repo.snapshot();
  assert.match(connect(`${BACKUPS} --apply`).stderr, /no terminal.*--yes/);
  assert.match(
    connect('--namespaces shpo --apply -y').stderr,
    /no namespace shpo/,
  );
  assert.match(
    connect('--context prdo --apply -y').stderr,
    /one of: prod, lab/,
  );
  assert.deepEqual([repo.snapshot(), cluster.writes()], [before, '']);
});

test('--check fails on missing and forbidden access, and on a wrong token', t => {
  const { repo, cluster, connect } = setUp(t);
  connect(`${BACKUPS} --apply -y`);
  const grant = (namespace, account, verb, resource) => {
    const metadata = { namespace, name: 'extra' };
    const subject = {
      kind: 'ServiceAccount',
      namespace: 'backstage',
      name: `stateful-apps-${account}`,
    };
    return [
      {
        kind: 'Role',
        metadata,
        rules: [{ apiGroups: [''], verbs: [verb], resources: [resource] }],
      },
      {
        kind: 'RoleBinding',
        metadata,
        roleRef: { kind: 'Role', name: 'extra' },
        subjects: [subject],
      },
    ];
  };
  const applied = cluster.objects();
  const check = objects => {
    cluster.edit(() => objects);
    return connect('--check');
  };

  const broader = check([
    ...applied,
    ...grant('course', 'read', 'list', 'pods'),
  ]);
  assert.match(
    broader.stdout,
    /Can also list pods in namespace course, through RoleBinding course\/extra/,
  );
  assert.equal(broader.status, 0);

  const secrets = check([
    ...applied,
    ...grant('backstage', 'probe', 'get', 'secrets'),
  ]);
  assert.match(
    secrets.stdout,
    /FAILED +stateful-apps-probe\n.*lets it get secrets in namespace backstage/,
  );
  assert.equal(secrets.status, 1);

  const readToken = readSecrets(repo.path).STATEFUL_APPS_PROD_READ_TOKEN;
  repo.append(SECRETS_FILE, `STATEFUL_APPS_PROD_BACKUP_TOKEN=${readToken}\n`);
  const { status, stdout } = check([
    ...applied.filter(
      it => it.metadata.name !== 'stateful-apps-repair.backstage',
    ),
    ...grant('elsewhere', 'create', 'delete', 'pods'),
  ]);
  assert.match(
    stdout,
    /Permission denied: cannot get pods\/exec.* in namespace shop/,
  );
  assert.match(
    stdout,
    /stateful-apps-create\n +Must not be able to delete pods in namespace elsewhere/,
  );
  assert.match(stdout, /BACKUP_TOKEN belongs to .*stateful-apps-read/);
  assert.equal(status, 1);
});

test('never replaces a backup key, but can add one', t => {
  const { repo, config, connect } = setUp(t);
  connect(`${BACKUPS} --write`);
  const text = repo.read(SECRETS_FILE);
  const keys = readSecrets(repo.path);

  rmSync(join(repo.path, SECRETS_FILE));
  const before = repo.snapshot();
  const { status, stderr } = connect('--apply -y');
  assert.match(
    stderr,
    /missing or has changed: STATEFUL_APPS_BACKUP_KEY.*STATEFUL_APPS_AGE_KEY/,
  );
  assert.deepEqual([status, repo.snapshot()], [1, before]);
  assert.equal(connect('--write', keys).status, 0);
  assert.deepEqual(readSecrets(repo.path), {});

  repo.write(SECRETS_FILE, text.replace('AGE_KEY=', '$&X'));
  assert.match(
    connect('--write').stderr,
    /has changed: STATEFUL_APPS_AGE_KEY /,
  );

  repo.write(SECRETS_FILE, text.replace('AGE_KEY=', 'AGE_KEY_OLD='));
  assert.equal(connect('--write').status, 0);
  const rotated = readSecrets(repo.path);
  assert.equal(rotated.STATEFUL_APPS_AGE_KEY_OLD, keys.STATEFUL_APPS_AGE_KEY);
  assert.notEqual(rotated.STATEFUL_APPS_AGE_KEY, keys.STATEFUL_APPS_AGE_KEY);
  assert.deepEqual(config().statefulApps.backups.keys, [
    '${STATEFUL_APPS_AGE_KEY}',
    '${STATEFUL_APPS_AGE_KEY_OLD}',
  ]);
});

test('keeps a key that 0.6.0 recorded with its comment, and records it again', t => {
  const { repo, connect } = setUp(t);
  connect(`${BACKUPS} --write`);
  const file = 'stateful-apps-setup/choices.json';
  const choices = repo.read(file);
  const key = readSecrets(repo.path).STATEFUL_APPS_AGE_KEY;
  const written = `${key} # also in the vault`;
  repo.write(file, choices.replace(fingerprint(key), fingerprint(written)));
  repo.write(SECRETS_FILE, repo.read(SECRETS_FILE).replace(key, written));
  const before = repo.snapshot();
  assert.match(connect('--write').stderr, /has changed: STATEFUL_APPS_AGE/);
  assert.deepEqual(repo.snapshot(), before);

  repo.write(file, choices.replace(/"STATEFUL_APPS_AGE_KEY".*/, ''));
  assert.equal(connect('--write').status, 0);
  assert.equal(repo.read(file), choices);
  assert.equal(readSecrets(repo.path).STATEFUL_APPS_AGE_KEY, key);
});

test('names the features that a new list drops, and how to keep them', t => {
  const { config, connect } = setUp(t);
  assert.doesNotMatch(connect(`${ALL} --write`).stdout, /loses/);
  const { stdout } = connect('--features repair,snapshots --write');
  const [, dropped, fix] =
    /"prod" loses (.*), because.* with (.*)\./.exec(stdout) ?? [];
  assert.equal(dropped, 'create, backups, volumes');

  assert.doesNotMatch(connect(`${fix} --write`).stdout, /loses/);
  const { create, backups, snapshots } = config().statefulApps;
  assert.ok(create.enabled && backups.enabled && snapshots.enabled);
});

test('regenerates all saved clusters, with their own settings', t => {
  const { repo, config, connect } = setUp(t);
  connect(`${BACKUPS} --write`);
  const file = 'stateful-apps-setup/choices.json';
  const saved = JSON.parse(repo.read(file));
  const consul = [{ namespace: 'shop', name: 'kv', token: '${KV_TOKEN}' }];
  saved.clusters[0].settings = { consul };
  repo.write(file, JSON.stringify(saved));

  const { stdout } = connect(
    '--context lab --namespaces course --backup-store /data --write',
  );
  assert.match(stdout, /the backup store changes/);

  const { clusters, repair } = config().statefulApps;
  assert.deepEqual(
    clusters.map(it => [it.name, it.consul]),
    [
      ['prod', consul],
      ['lab', undefined],
    ],
  );
  assert.deepEqual(
    repair.clusters.map(it => it.name),
    ['prod'],
  );
  assert.match(
    connect('--context lab --name prod').stderr,
    /already saved as "lab"/,
  );
});

test('prints additions instead of shadowing handwritten lists and keys', t => {
  const { repo, config, connect } = setUp(t, {
    'app-config.production.yaml':
      'statefulApps:\r\n\r\n  repair:\r\n    backupKey: ${MINE}\r\nkubernetes: { clusterLocatorMethods: [{ type: catalog }] }\r\n',
  });
  const { stdout } = connect(`${BACKUPS} --write`);
  assert.deepEqual(Object.keys(config()), [
    'permission',
    'backend',
    'scaffolder',
  ]);
  assert.match(
    stdout,
    /merge by hand:\n\nstatefulApps:[^]*in app-config\.production\.yaml/m,
  );
  assert.doesNotMatch(stdout, /backupKey/);
  assert.deepEqual(Object.keys(readSecrets(repo.path)), [
    'STATEFUL_APPS_AGE_KEY',
  ]);
});

test('does not overwrite an edit of its own config file', t => {
  const { repo, connect } = setUp(t);
  connect('--namespaces shop --write');
  repo.append(CONFIG_FILE, 'app:\n  title: Mine\n');
  const edited = repo.read(CONFIG_FILE);
  assert.match(
    connect('--namespaces course --write').stdout,
    /- course[^]*was edited/,
  );
  assert.equal(repo.read(CONFIG_FILE), edited);
});

test('leaves write features disabled under the allow-all policy, until there are administrators', t => {
  const index = 'packages/backend/src/index.ts';
  const line = `backend.add(import('${ALLOW_ALL}'));\n`;
  const { config, connect } = setUp(t, { [index]: line });
  const enabled = () =>
    ['create', 'repair', 'backups'].map(
      it => config().statefulApps[it].enabled,
    );

  assert.match(
    connect(`${ALL} --write`).stdout,
    /allow-all policy[^]*--admin-groups/,
  );
  assert.deepEqual(enabled(), [false, false, false]);
  connect('--admin-groups platform --write');
  assert.deepEqual(enabled(), [true, true, true]);
});
