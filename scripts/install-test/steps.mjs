import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stringify } from 'yaml';
import { NONE } from '../checks/counts.mjs';
import { ALLOW_ALL } from '../connect/backstage.mjs';
import { root } from '../lib/paths.mjs';
import { freePort } from '../lib/ports.mjs';
import { Backstage } from './Backstage.mjs';
import { testInBrowser } from './browser.mjs';
import { addStatement } from './company.mjs';
import { testDynamic } from './dynamic.mjs';
import { testTwoTeams } from './twoTeams.mjs';

const COMMON = '@stateful-apps/backstage-plugin-common';
const NOTIFICATIONS = '@backstage/plugin-notifications-backend';
const EDITED = 'templates/consul-cluster/template.yaml';
const UNEDITED = 'templates/repair-consul-cluster/template.yaml';

/** What a plugin shares with its host. A second copy has its own state, or its own types. */
const SHARED =
  /^(@(backstage|material-ui|aws-sdk)\/.*|react(-dom|-router|-router-dom)?|express|knex|zod)$/;

/**
 * Commits the working tree to a new repository, and returns its Git URL. The
 * default branch is empty, so the installation fails if it ignores the ref.
 */
async function publish(backstage, folder) {
  const git = (...args) =>
    backstage.run(
      'git',
      ...['-c', 'user.name=Test', '-c', 'user.email=test@example.com'],
      ...['-c', 'commit.gpgSign=false', `--git-dir=${folder}`],
      ...['-C', root, `--work-tree=${root}`, ...args],
    );
  await backstage.run('git', 'init', '--bare', '-b', 'empty', folder);
  await git('commit', '--allow-empty', '-m', 'Start');
  await git('symbolic-ref', 'HEAD', 'refs/heads/tested');
  await git('add', '--all');
  await git('commit', '-m', 'Add the working tree');
  await git('symbolic-ref', 'HEAD', 'refs/heads/empty');
  return `git+${pathToFileURL(folder)}#tested`;
}

/** Each shared package that gained a version, although `before` already had one. */
function findDuplicates(before, after) {
  return [...after]
    .filter(([name]) => SHARED.test(name))
    .filter(
      ([name, { length }]) => length > (before.get(name)?.length ?? length),
    )
    .map(([name, versions]) => `${name} ${versions.join(', ')}`);
}

/** Starts the backend, and asserts the status of each of the guest's requests. `bodies` has patterns for some. */
async function expectAsGuest(
  backstage,
  folder,
  { configFiles = [], statuses, bodies = {} },
) {
  const port = await freePort();
  const url = `http://localhost:${port}`;
  const file = join(folder, 'port.yaml');
  const backend = { baseUrl: url, listen: { host: '127.0.0.1', port } };
  writeFileSync(file, stringify({ backend }));
  const options = { url, configFiles: [...configFiles, file] };
  await backstage.whileRunning(options, async () => {
    const session = await fetch(`${url}/api/auth/guest/refresh`);
    const { token } = (await session.json()).backstageIdentity;
    for (const [request, status] of Object.entries(statuses)) {
      const [method, path] = request.split(' ');
      const response = await fetch(`${url}/api/stateful-apps${path}`, {
        method,
        headers: { authorization: `Bearer ${token}` },
      });
      const body = await response.text();
      assert.equal(response.status, status, body);
      assert.match(body, bodies[request] ?? /^/);
    }
  });
}

/** Starts without config and without the notifications plugin, and then lets the installer add that plugin. */
async function startBare(backstage, folder) {
  const index = 'packages/backend/src/index.ts';
  // The package stays a dependency, so Yarn has nothing to do.
  const install = (...flags) =>
    backstage.run(
      backstage.node,
      'dist-packages/install.mjs',
      '--yes',
      '--skip-install',
      ...flags,
    );
  backstage.edit(index, text => text.replace(addStatement(NOTIFICATIONS), ''));
  try {
    assert.match(await install(), /again with --notifications/);
    await expectAsGuest(backstage, folder, {
      statuses: { 'GET /apps': 200, 'GET /access': 200 },
      bodies: { 'GET /access': /has no notifications plugin/ },
    });
  } finally {
    await install('--notifications');
  }
  assert.match(backstage.read(index), addStatement(NOTIFICATIONS));
}

/** Registers the exported policy, and uses the config that `connect` prints. */
async function startConnected(backstage, folder) {
  const kubeconfig = join(folder, 'empty.kubeconfig');
  writeFileSync(kubeconfig, '');
  const printed = execFileSync(
    backstage.node,
    [
      ...['dist-packages/connect.mjs', `--kubeconfig=${kubeconfig}`],
      ...['--context=prod', '--namespaces=course'],
    ],
    { cwd: backstage.folder, encoding: 'utf8', stdio: 'pipe' },
  );
  assert.match(printed, /has the allow-all policy/);
  const config = printed
    .split('\n---\n')
    .at(-1)
    .replace(/\$\{\w+_URL\}/, `http://127.0.0.1:${await freePort()}`)
    .replace(/\$\{\w+\}/g, 'unused');
  const file = join(folder, 'connected.yaml');
  writeFileSync(file, `${config}permission: { enabled: true }\n`);

  const index = 'packages/backend/src/index.ts';
  const original = backstage.read(index);
  const importLine =
    "import { createStatefulAppsPolicyModule } from '@stateful-apps/backstage-plugin-node';";
  const addLine =
    "backend.add(createStatefulAppsPolicyModule({ adminGroups: ['platform'], fallback: 'allow-all' }));";
  backstage.edit(index, text => text.replace(addStatement(ALLOW_ALL), addLine));
  backstage.edit(index, text => `${importLine}\n${text}`);
  try {
    await expectAsGuest(backstage, folder, {
      configFiles: [file],
      statuses: {
        'GET /apps': 200,
        'GET /access': 200,
        'POST /setup/check': 403,
      },
      bodies: { 'GET /access': /^(?!.*alertsProblem)/ },
    });
  } finally {
    backstage.edit(index, () => original);
  }
}

/** Upgrades to packed files that have changed under the same version number. */
async function upgradeFromPack(backstage, folder) {
  // The Git installation ran `npm run pack`, and copied its output here.
  const packed = join(folder, 'packed');
  cpSync(join(backstage.folder, 'dist-packages'), packed, { recursive: true });
  const tarball = join(packed, 'stateful-apps-backstage-plugin-common.tgz');
  await backstage.run('tar', '-xzf', tarball, '-C', folder);
  writeFileSync(join(folder, 'package', 'marker'), 'upgraded');
  await backstage.run('tar', '-czf', tarball, '-C', folder, 'package');
  for (const template of [EDITED, UNEDITED]) {
    appendFileSync(join(packed, template), '# upgraded\n');
  }
  backstage.edit(EDITED, text => `${text}# edited\n`);
  const index = backstage.read('packages/backend/src/index.ts');
  await backstage.useOldFrontend();

  const installer = join(packed, 'install.mjs');
  const output = await backstage.run(backstage.node, installer, '--yes');

  assert.equal(backstage.read(`node_modules/${COMMON}/marker`), 'upgraded');
  assert.equal(backstage.read('packages/backend/src/index.ts'), index);
  assert.match(backstage.read(UNEDITED), /# upgraded\n$/);
  assert.match(backstage.read(EDITED), /# edited\n$/);
  assert.match(output, /templates\/consul-cluster was not upgraded/);
  addPrintedLines(backstage, output);
}

/** Follows the installer's manual step for the old frontend system. */
function addPrintedLines(backstage, output) {
  for (const [path, component, parent] of [
    ['App.tsx', 'StatefulAppsPage', /<\/FlatRoutes>/],
    [
      'components/catalog/EntityPage.tsx',
      'EntityStatefulContent',
      /<\/EntityLayout>/g,
    ],
  ]) {
    const [importLine, route] = output
      .split('\n')
      .filter(line => line.includes(component));
    assert.ok(route, `The installer did not print how to add ${component}`);
    backstage.edit(
      `packages/app/src/${path}`,
      text => `${importLine}\n${text.replace(parent, `${route}\n$&`)}`,
    );
  }
}

/** The steps of `npm run test:install`, which work in the empty `folder`. */
export function installSteps(folder, { newest, node } = {}) {
  const backstage = new Backstage(join(folder, 'backstage'), { newest, node });
  const build = () => backstage.yarn('workspace', 'app', 'build');
  let lockedBefore;
  const check = (name, needs, execute) => ({
    name,
    needs,
    async execute() {
      await execute();
      return { ok: true, counts: { ...NONE, passed: 1 } };
    },
  });
  const inBrowser = (name, needs, ...files) => ({
    name,
    needs,
    async execute() {
      await build();
      return testInBrowser(backstage, ...files);
    },
  });
  const steps = [
    check('create-app', undefined, async () => {
      await backstage.create();
      lockedBefore = backstage.lockedVersions();
    }),
    check('bundles', 'create-app', () =>
      backstage.run(
        process.execPath,
        join(root, 'scripts', 'run.js'),
        'pack',
        '--dynamic',
      ),
    ),
    {
      name: 'dynamic',
      needs: 'bundles',
      execute: () => testDynamic(backstage),
    },
    check('from-git', 'create-app', async () => {
      const url = await publish(backstage, join(folder, 'plugins.git'));
      const installer = join(root, 'scripts', 'install.mjs');
      await backstage.run(backstage.node, installer, url, '--yes');
    }),
    check('duplicates', 'from-git', () => {
      const locked = backstage.lockedVersions();
      assert.deepEqual(findDuplicates(lockedBefore, locked), []);
      const fromRegistry = [...locked.keys()].filter(name =>
        name.startsWith('@stateful-apps/'),
      );
      assert.deepEqual(fromRegistry, []);
    }),
    check('no-config', 'from-git', () => startBare(backstage, folder)),
    check('connected', 'from-git', () => startConnected(backstage, folder)),
    check('two-teams', 'from-git', () => testTwoTeams(backstage, folder)),
    inBrowser('new-frontend', 'from-git', 'newFrontend', 'tab.test'),
    check('from-pack', 'from-git', () => upgradeFromPack(backstage, folder)),
    inBrowser('old-frontend', 'from-pack', 'oldFrontend'),
    check('rbac-plugin', 'from-git', () =>
      testTwoTeams(backstage, folder, { usesRbacPlugin: true }),
    ),
  ];
  // The steps change the same Backstage, so they must run in order.
  return steps.map(step => ({ ...step, lanes: ['backstage'] }));
}
