import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
} from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { root } from '../lib/paths.mjs';
import { folderAt, INDEX, json, setUp } from './__testUtils__/fixture.mjs';
import { parseGitUrl } from './fromSource.mjs';

const PLUGIN = '@stateful-apps/backstage-plugin';
const BACKEND_INDEX = 'packages/backend/src/index.ts';
const CONSUL = 'templates/consul-cluster/template.yaml';
const NGINX = 'templates/nginx-with-identities/template.yaml';

test('installs from a subfolder, and a second run changes nothing', t => {
  const { repo, install } = setUp(t);
  const cwd = join(repo.path, 'packages/app/src');
  const { status, stdout } = install(['--yes'], { cwd });
  assert.equal(status, 0);
  assert.equal(repo.read('yarn.lock'), '# installed\n');

  // A dependency without a resolution would be looked up in the registry.
  const { resolutions } = JSON.parse(repo.read('package.json'));
  const added = ['app', 'backend']
    .map(name => JSON.parse(repo.read(`packages/${name}/package.json`)))
    .flatMap(({ dependencies }) => Object.keys(dependencies))
    .filter(name => name.startsWith(PLUGIN));
  assert.equal(added.length, 6);
  for (const name of added) {
    assert.equal(repo.read(resolutions[name].replace('file:', '')), 'tarball');
  }
  assert.equal(repo.read(BACKEND_INDEX).split(PLUGIN).length - 1, 4);

  assert.match(stdout, /^1\. Connect each cluster/m);
  const [script] = /(?<=node )\S+(?= --context)/.exec(stdout);
  const connect = [script, '--context=prod', '--namespaces=shop'];
  connect.push('--features=backups', '--backup-store=/backups');
  const env = { PATH: '' };
  const options = { cwd: repo.path, env, stdio: 'pipe' };
  assert.match(
    execFileSync(process.execPath, connect, options).toString(),
    /^kind: RoleBinding$/m,
  );
  assert.match(stdout.trim().split('\n').at(-1), /\/stateful-apps\/setup/);

  const installed = repo.snapshot();
  const from = join(repo.path, 'dist-packages');
  assert.match(install(['-y'], { from }).stdout, /All files are up to date/);
  assert.deepEqual(repo.snapshot(), installed);
});

test('prints the lines that ungroup the tab and put the card first', t => {
  const { install } = setUp(t);
  assert.match(
    install().stdout,
    /- entity-content:stateful-apps:\s+config:\s+group: false\s+- entity-card:stateful-apps\n/,
  );
});

for (const flag of ['etcd', 'nats'])
  test(`offers the ${flag} module, adds it with --${flag}, and keeps it in an upgrade`, t => {
    const { repo, install } = setUp(t);
    const name = `${PLUGIN}-backend-module-${flag}`;
    assert.match(
      install().stdout,
      new RegExp(`run this installer again with --${flag}`),
    );
    assert.ok(!repo.read(BACKEND_INDEX).includes(name));

    assert.equal(install(['--yes', `--${flag}`]).status, 0);
    assert.ok(repo.read(BACKEND_INDEX).includes(`import('${name}')`));
    const backend = JSON.parse(repo.read('packages/backend/package.json'));
    assert.ok(name in backend.dependencies);

    const { stdout } = install();
    assert.match(stdout, /All files are up to date/);
    assert.doesNotMatch(stdout, new RegExp(`--${flag}`));
  });

for (const [args, status, reason] of [
  [['--dry-run'], 0, /Dry run: nothing was changed/],
  [['--dry-run', '--yes'], 0, /Dry run: nothing was changed/],
  [[], 1, /no terminal to confirm on\. Add --yes/],
]) {
  test(`shows the changes but makes none with [${args}]`, t => {
    const { repo, install } = setUp(t);
    const before = repo.snapshot();
    const result = install(args);
    assert.match(result.stdout, /\+ backend\.add\(import\('@stateful-apps/);
    assert.match(result.stdout + result.stderr, reason);
    assert.equal(result.status, status);
    assert.deepEqual(repo.snapshot(), before);
  });
}

test('restores every file if Yarn fails, in an installation and an upgrade', t => {
  const { repo, packed, install } = setUp(t);
  const fail = () => {
    const before = [readdirSync(repo.path), repo.snapshot()];
    const { status, stderr } = install(['-y'], { env: { YARN_EXIT: '1' } });
    assert.equal(status, 1);
    assert.match(stderr, /"yarn install" failed.*\n.*as they were before/);
    assert.deepEqual([readdirSync(repo.path), repo.snapshot()], before);
  };
  fail();
  install(['--yes', '--skip-install']);
  assert.equal(repo.read('yarn.lock'), '# original\n');
  packed.write('stateful-apps-backstage-plugin.tgz', 'newer');
  fail();
});

for (const [name, files, env, message] of [
  [
    'an old Backstage',
    { 'backstage.json': json({ version: '1.9.0' }) },
    {},
    /require Backstage 1\.54\.0 or later, and backstage\.json has version 1\.9\.0/,
  ],
  ['Yarn 1', {}, { YARN_IS: '1.22.22' }, /requires Yarn 4.* uses 1\.22\.22/],
  [
    'invalid JSON',
    { 'packages/app/package.json': '{' },
    {},
    /Cannot read .*packages\/app\/package\.json/,
  ],
  ['a file in the way', { templates: '' }, {}, /templates/],
]) {
  test(`refuses ${name}`, t => {
    const { repo, install } = setUp(t, files);
    const before = repo.snapshot();
    const { status, stderr } = install(['--yes'], { env });
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /^\s+at /m);
    assert.equal(status, 1);
    assert.deepEqual(repo.snapshot(), before);
  });
}

test('refuses other folders, unknown options and incomplete packages', t => {
  const { home, packed, install } = setUp(t);
  const dryRun = options => install(['--dry-run'], options).stderr;
  assert.match(dryRun({ cwd: home }), /is not in a Backstage repository/);
  assert.match(dryRun({ cwd: root }), /contains the source of the plugins/);
  assert.match(install(['--force']).stderr, /Unknown option[^]*--dry-run/);
  rmSync(join(packed.path, 'stateful-apps-backstage-plugin.tgz'));
  assert.match(dryRun(), /backstage-plugin\.tgz is missing/);
});

test('an upgrade keeps edited and deleted templates, and the owner', t => {
  const { repo, packed, install } = setUp(t);
  const deleted = 'templates/repair-consul-cluster';
  install();
  repo.append(CONSUL, '# mine\n');
  const edited = repo.read(CONSUL);
  repo.write(
    NGINX,
    repo.read(NGINX).replace('maintainers', 'sre').replaceAll('\n', '\r\n'),
  );
  rmSync(join(repo.path, deleted), { recursive: true });
  assert.doesNotMatch(install().stdout, /was not upgraded/);

  [CONSUL, NGINX].forEach(file => packed.append(file, '# newer\n'));
  const { stdout } = install();
  assert.equal(repo.read(CONSUL), edited);
  assert.deepEqual(stdout.match(/\S+(?= was not upgraded)/g), [
    'templates/consul-cluster',
  ]);
  assert.match(repo.read(NGINX), /^ {2}owner: sre$[^]*# newer\n$/m);
  assert.equal(existsSync(join(repo.path, deleted)), false);
});

test("an upgrade keeps an added file, and updates a skeleton's owner", t => {
  const { repo, packed, install } = setUp(t);
  const notes = 'templates/consul-cluster/NOTES.md';
  const skeleton = 'templates/nginx-with-identities/skeleton/catalog-info.yaml';
  install();
  repo.write(notes, 'mine');
  packed.write(notes, 'theirs');
  packed.write(skeleton, repo.read(skeleton).replace('  owner: ', '$&new '));

  assert.match(install().stdout, /consul-cluster was not upgraded/);
  assert.equal(repo.read(notes), 'mine');
  assert.match(repo.read(skeleton), /^ {2}owner: new /m);
});

test('adds no lines to a backend with feature discovery', t => {
  const index = INDEX.replace(
    'backend.start',
    'backend.add(discoveryFeatureLoader);\n$&',
  );
  const { repo, install } = setUp(t, { [BACKEND_INDEX]: index });
  assert.match(install().stdout, /uses feature discovery/);
  assert.equal(repo.read(BACKEND_INDEX), index);
  assert.match(repo.read('packages/backend/package.json'), /@stateful-apps/);
});

test("masks a token that Git's error repeats", t => {
  const { home, install } = setUp(t);
  const bin = folderAt(join(home, 'bin'), {
    git: `#!/bin/sh\necho "fatal: could not read Password for '$4'" >&2\nexit 1\n`,
  });
  chmodSync(join(bin.path, 'git'), 0o755);
  const env = { PATH: `${bin.path}:${process.env.PATH}` };
  const { stderr } = install(['https://TOKEN@git.invalid/a.git', '-y'], {
    env,
  });
  assert.match(stderr, /Password for 'https:\/\/\*\*\*@git\.invalid/);
  assert.doesNotMatch(stderr, /TOKEN/);
});

test('upgrades a manual installation', t => {
  const { repo, install } = setUp(t, {
    'dist-packages/stateful-apps-backstage-plugin.tgz': 'older',
    'app-config.local.yaml': 'statefulApps:\n  clusters: []\n',
    [BACKEND_INDEX]: INDEX.replace(
      'backend.start',
      `backend.add(\n  import("${PLUGIN}-backend"),\n);\n$&`,
    ),
    [CONSUL]: 'copied by hand',
  });
  const { stdout } = install();
  assert.equal(
    repo.read('dist-packages/stateful-apps-backstage-plugin.tgz'),
    'tarball',
  );
  assert.equal(repo.read(BACKEND_INDEX).split(`${PLUGIN}-backend`).length, 2);
  assert.equal(repo.read(CONSUL), 'copied by hand');
  assert.match(stdout, /consul-cluster was not upgraded[^]*upgrade notes/);
  assert.doesNotMatch(stdout, /Connect each cluster/);
});

test('adds the Kubernetes plugin to a backend that lacks it', t => {
  const { repo, install } = setUp(t, {
    [BACKEND_INDEX]: INDEX.replace('backend.add', '// $&'),
    'packages/backend/package.json': json({
      backstage: { role: 'backend' },
      dependencies: { '@backstage/backend-defaults': 'backstage:^' },
    }),
  });
  install();
  assert.match(repo.read(BACKEND_INDEX), /^backend.*kubernetes-backend'/m);
  assert.match(
    repo.read('packages/backend/package.json'),
    /kubernetes-backend": "backstage:\^"/,
  );
});

for (const [name, files, step, notLoaded] of [
  [
    'the old frontend system',
    { 'packages/app/src/App.tsx': "import '@backstage/app-defaults';" },
    /old frontend system[^]*<EntityStatefulContent \/>/,
  ],
  [
    'an app without feature discovery',
    { 'app-config.yaml': 'app:\n  title: Test\nbackend:\n  packages: all\n' },
    /add the plugin to createApp/,
  ],
  [
    'an unusual backend',
    { [BACKEND_INDEX]: 'startMyBackend();\n' },
    /Add these lines where packages\/backend creates its backend/,
    'backend',
  ],
  [
    'another Kubernetes router',
    { 'packages/backend/src/router.ts': 'kubernetesRouterExtensionPoint' },
    /install\.md#router-conflict/,
    'kubernetes-backend-module',
  ],
  [
    'a line that is commented out',
    { 'packages/backend/src/more.ts': `// import('${PLUGIN}-backend')` },
    /plugin-backend is commented out/,
    'backend',
  ],
  [
    'an unusual Dockerfile',
    { Dockerfile: 'FROM node\nRUN make\n' },
    /If Dockerfile installs the dependencies/,
  ],
]) {
  test(`prints a manual step for ${name}`, t => {
    const { repo, install } = setUp(t, files);
    const { status, stdout } = install();
    assert.equal(status, 0);
    assert.match(stdout, step);
    assert.ok(!repo.read(BACKEND_INDEX).includes(`${PLUGIN}-${notLoaded}'`));
  });
}

/** Stands in for `run.js pack`. */
const packInto = packed =>
  `require('fs').cpSync(${JSON.stringify(packed.path)}, 'dist-packages', { recursive: true });`;

test('installs a ref of a git+file URL, and removes the clone', t => {
  const { home, repo, packed, install } = setUp(t);
  const origin = folderAt(join(home, 'origin'), {
    'scripts/install.mjs': '',
    'scripts/run.js': packInto(packed),
  });
  const git = command =>
    execFileSync(
      'git',
      `-c user.name=Test -c user.email=test@example.com -c commit.gpgSign=false ${command}`.split(
        ' ',
      ),
      { cwd: origin.path, stdio: 'ignore' },
    );
  [
    'init -b main',
    'commit --allow-empty -m Start',
    'checkout -b release/1',
    'add .',
    'commit -m Installer',
    'checkout main',
  ].forEach(git);
  const url = `git+${pathToFileURL(origin.path)}`;
  const env = { TMPDIR: join(home, 'tmp') };
  mkdirSync(env.TMPDIR);
  const from = (...args) => install(args, { env });

  assert.match(from(url).stderr, /no terminal/);
  assert.match(from(url, '-y').stderr, /has no installer/);
  assert.match(from(`${url}#v9`, '-y').stderr, /no branch, tag or commit "v9"/);
  assert.match(from(`${url}-gone`, '-y').stderr, /could not be cloned/);
  assert.equal(from(`${url}#release/1`, '--dry-run').status, 0);
  assert.equal(repo.read(BACKEND_INDEX), INDEX);

  const { status, stdout } = from(` ${url}#release/1\n`, '-y');
  assert.equal(status, 0);
  assert.match(stdout, /Deleting the temporary clone.*\n$/);
  assert.match(repo.read(BACKEND_INDEX), /@stateful-apps/);
  assert.deepEqual(readdirSync(env.TMPDIR), []);
});

test('run from a checkout, it packs first and stops if that fails', t => {
  const { home, repo, packed, install } = setUp(t);
  const from = join(home, 'checkout', 'scripts');
  cpSync(packed.path, from, { recursive: true });
  const scripts = folderAt(from, { 'run.js': 'process.exit(1);' });
  assert.match(install(['-y'], { from }).stderr, /could not be built/);
  assert.equal(repo.read(BACKEND_INDEX), INDEX);

  scripts.write('run.js', packInto(packed));
  assert.equal(install(['-y'], { from }).status, 0);
  assert.match(repo.read(BACKEND_INDEX), /@stateful-apps/);
});

test('translates the forms of Git URLs', () => {
  for (const [text, url, ref = ''] of [
    ['git+https://example.com/a.git#v1', 'https://example.com/a.git', 'v1'],
    ['git+ssh://git@example.com:team/a.git', 'git@example.com:team/a.git'],
    ['git+ssh://git@example.com:22/a.git', 'ssh://git@example.com:22/a.git'],
    ['git@example.com:team/a.git#', 'git@example.com:team/a.git'],
  ]) {
    assert.deepEqual(parseGitUrl(text), { url, ref });
  }
  assert.throws(() => parseGitUrl('a.git#--orphan'), /not valid/);
});

test('offers the notifications plugin, and adds it on request', t => {
  const index = 'packages/backend/src/index.ts';
  const { repo, install } = setUp(t, {
    [index]: INDEX.replace(/.*notifications/, '// $&'),
  });
  const loads = /^backend\.add\(.*plugin-notifications-backend/m;
  assert.match(install().stdout, /nobody is alerted.*--notifications/);
  assert.doesNotMatch(repo.read(index), loads);

  const { stdout } = install(['--yes', '--notifications']);
  assert.match(stdout, /notifications page/);
  assert.match(repo.read(index), loads);
  for (const folder of ['backend', 'app'])
    assert.match(
      repo.read(`packages/${folder}/package.json`),
      /"@backstage\/plugin-notifications(-backend)?": "\^/,
    );
  assert.doesNotMatch(install().stdout, /notifications/);
});
