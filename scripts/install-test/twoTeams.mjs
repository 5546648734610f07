import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse, stringify } from 'yaml';
import { FOLDER } from '../connect/choices.mjs';
import { CONFIG_FILE } from '../connect/configFiles.mjs';
import { readSecrets } from '../connect/secrets.mjs';
import { stopChild } from '../lib/children.mjs';
import { freePort } from '../lib/ports.mjs';
import { startPracticeCluster } from '../stack/startPracticeCluster.mjs';
import {
  addCompanyModules,
  addStatement,
  requestAs,
  writeCatalog,
} from './company.mjs';

const INDEX = 'packages/backend/src/index.ts';
const RBAC_PLUGIN = '@backstage-community/plugin-rbac-backend';
/** The version that docs/support.md names as tested. */
const RBAC_VERSION = '6.1.0';
const NAME = 'consul-persistent';
const APP = `/stateful-apps/apps/prod/course/${NAME}`;
const ATTEMPTS = 180;

/** Repeats an assertion while the catalog, the cluster and the watches start. */
async function eventually(check) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await check();
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
      await sleep(1000);
    }
  }
}

/** Returns a function that sends a request as a user, and asserts its status. */
const expecting = url => async (user, status, path, body) => {
  const response = await requestAs(url, user, path, body);
  assert.equal(
    response.status,
    status,
    `${user}, ${path}: ${response.text.slice(0, 500)}`,
  );
  return response;
};

/** Anna creates an app from a template. Ben can neither create it, change it nor stop its operation. */
async function expectOwnApp(expectAs) {
  const template = await eventually(() =>
    expectAs(
      'anna',
      200,
      '/catalog/entities/by-name/template/default/nginx-with-identities',
    ),
  );
  assert.equal(template.json().spec.owner, 'group:default/platform');
  const create = async user => {
    const values = {
      name: 'pages',
      owner: 'group:default/shop',
      place: { cluster: 'prod', namespace: 'course' },
      storage: { type: 'claim' },
    };
    const { id } = (
      await expectAs(user, 201, '/scaffolder/v2/tasks', {
        templateRef: 'template:default/nginx-with-identities',
        values,
      })
    ).json();
    return eventually(
      async () =>
        (await expectAs(user, 200, `/scaffolder/v2/tasks/${id}/events`))
          .json()
          .find(it => it.type === 'completion').body,
    );
  };
  assert.match(
    (await create('ben')).error.message,
    /Nothing was written.*statefulApps\.access\.create/,
  );
  assert.equal((await create('anna')).error, undefined);

  const app = '/stateful-apps/apps/prod/course/pages';
  const request = { repair: 'update', settings: { image: 'nginx:alpine' } };
  const { id } = await eventually(async () => {
    const { id: planId, expiresAt } = (
      await expectAs('anna', 200, `${app}/repair-plan`, request)
    ).json();
    const approval = {
      request,
      planId,
      expiresAt,
      name: 'pages',
      acceptsLoss: true,
      reason: 'A test.',
    };
    await expectAs('ben', 403, `${app}/repairs`, approval);
    return (await expectAs('anna', 202, `${app}/repairs`, approval)).json();
  });
  const refusal = await expectAs('ben', 403, `${app}/repairs/${id}/cancel`, {});
  assert.match(refusal.text, /belongs to group:default\/shop/);
  await eventually(async () =>
    assert.equal(
      (await expectAs('anna', 200, `${app}/repairs/${id}`)).json().state,
      'done',
    ),
  );
}

/** Anna's team owns the app, Ben's does not, and Pat is an administrator. */
async function expectTeamsApart(expectAs) {
  await eventually(() => expectAs('anna', 200, `${APP}/logs`));
  await eventually(async () =>
    assert.equal(
      (await expectAs('ben', 200, APP)).json().verdict.state,
      'healthy',
    ),
  );
  await expectAs('ben', 403, `${APP}/logs`);
  await expectAs('ben', 403, `${APP}/backups`, {});
  await eventually(() => expectAs('anna', 202, `${APP}/backups`, {}));
  const id = await eventually(
    async () =>
      (await expectAs('anna', 200, `${APP}/backups`)).json().items[0].id,
  );
  for (const [user, status] of Object.entries({
    anna: 403,
    ben: 403,
    pat: 200,
  })) {
    await expectAs(user, status, `${APP}/backups/${id}/download`);
    await expectAs(user, status, '/stateful-apps/setup/check', {});
    const tab = await expectAs(
      user,
      200,
      '/kubernetes/resources/workloads/query',
      {
        entityRef: 'component:default/shop-store',
        auth: {},
      },
    );
    assert.ok(tab.text.includes(NAME), `${user} lost the Kubernetes tab`);
  }
  await eventually(async () => {
    const plan = (
      await expectAs('anna', 200, `${APP}/repair-plan?repair=restart`)
    ).json();
    const approval = {
      request: { repair: 'restart' },
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: NAME,
      acceptsLoss: true,
      reason: 'A test.',
    };
    await expectAs('ben', 403, `${APP}/repairs`, approval);
    await expectAs('anna', 202, `${APP}/repairs`, approval);
  });
}

/** Replaces the company's policy with the RBAC plugin and the shipped files. Returns its config. */
async function useRbacPlugin(backstage, folder) {
  // The plugin's typeorm-adapter loads mongodb without depending on it.
  await backstage.yarn(
    'workspace',
    'backend',
    'add',
    `${RBAC_PLUGIN}@${RBAC_VERSION}`,
    'mongodb',
  );
  backstage.edit(INDEX, text =>
    text.replace(
      'backend.add(policy);',
      `backend.add(import('${RBAC_PLUGIN}'));`,
    ),
  );
  // This version replaces the permission plugin.
  backstage.edit(INDEX, text =>
    text.replace(addStatement('@backstage/plugin-permission-backend'), ''),
  );
  const file = join(folder, 'policy.csv');
  const companyLines = [
    ...['shop', 'billing', 'platform'].map(
      group => `g, group:default/${group}, role:default/stateful-apps-user`,
    ),
    ...['catalog.entity.read', 'kubernetes.resources.read'].map(
      name => `p, role:default/stateful-apps-user, ${name}, read, allow`,
    ),
    // This line allows downloads too, which only the access rules then refuse.
    'p, role:default/reader, stateful-apps-app, read, allow',
    'g, group:default/billing, role:default/reader',
  ];
  writeFileSync(
    file,
    backstage.read('dist-packages/docs/policies/rbac-policy.csv') +
      companyLines.join('\n'),
  );
  return {
    'policies-csv-file': file,
    pluginsWithPermission: ['catalog', 'stateful-apps'],
  };
}

/** Leaves only the `kubernetes-id` label on the app, and runs `connect`. Returns its config with the secrets filled in. */
async function connect(backstage, { url, kubeconfig, tokens }, folder) {
  const metadata = {
    labels: {
      'backstage.io/kubernetes-id': 'shop-kv',
      'stateful-apps.io/entity': null,
    },
    annotations: { 'stateful-apps.io/entity': null },
  };
  execFileSync('kubectl', [
    ...[
      `--kubeconfig=${kubeconfig}`,
      '-n',
      'course',
      'patch',
      'statefulset',
      NAME,
    ],
    ...['--type=merge', '-p', JSON.stringify({ metadata })],
  ]);
  // The practice cluster's own kubeconfig has a token in its address.
  const plain = parse(readFileSync(kubeconfig, 'utf8'));
  plain.clusters[0].cluster.server = url;
  writeFileSync(join(folder, 'plain'), stringify(plain));
  const output = await backstage.run(
    backstage.node,
    ...['dist-packages/connect.mjs', `--kubeconfig=${join(folder, 'plain')}`],
    ...['--admin-groups=platform', '--read-all', '--namespaces=course'],
    ...[
      '--features=create,repair,backups',
      '--creators=shop',
      '--owners-from-labels',
      `--backup-store=${folder}/backups`,
      '--backup-location=remote',
      '--write',
    ],
  );
  assert.doesNotMatch(output, /merge by hand/);
  // The practice cluster issues no ServiceAccount tokens, but has one for each role.
  const keys = readSecrets(backstage.folder);
  return backstage
    .read(CONFIG_FILE)
    .replace(
      /\$\{(\w+)\}/g,
      (_, name) =>
        keys[name] ?? tokens[`${name.split('_')[3].toLowerCase()}Token`],
    );
}

/** Connects a Backstage that already has a cluster, a policy and two teams. */
export async function testTwoTeams(
  backstage,
  parent,
  { usesRbacPlugin = false } = {},
) {
  const folder = mkdtempSync(join(parent, 'teams-'));
  const original = backstage.read(INDEX);
  const own = join(backstage.folder, 'app-config.company.yaml');
  const cluster = await startPracticeCluster({ folder, port: 0 });
  try {
    addCompanyModules(backstage);
    const rbac = usesRbacPlugin
      ? await useRbacPlugin(backstage, folder)
      : undefined;
    const port = await freePort();
    const url = `http://localhost:${port}`;
    const listed = {
      name: 'prod',
      url: cluster.url,
      authProvider: 'serviceAccount',
      serviceAccountToken: cluster.tokens.readToken,
      skipMetricsLookup: true,
    };
    const config = {
      backend: {
        baseUrl: url,
        listen: { host: '127.0.0.1', port },
        database: { connection: { directory: folder } },
      },
      permission: { enabled: true, rbac },
      catalog: { locations: [writeCatalog(join(folder, 'catalog.yaml'))] },
      kubernetes: {
        serviceLocatorMethod: { type: 'multiTenant' },
        clusterLocatorMethods: [{ type: 'config', clusters: [listed] }],
      },
    };
    writeFileSync(own, stringify(config));
    const connected = join(folder, 'connected.yaml');
    writeFileSync(connected, await connect(backstage, cluster, folder));
    await backstage.whileRunning(
      { url, configFiles: [own, connected] },
      async readLog => {
        await expectTeamsApart(expecting(url));
        // The RBAC plugin's policy here has no lines for the scaffolder.
        if (!usesRbacPlugin) await expectOwnApp(expecting(url));
        assert.ok(readLog().includes('"GET /api/stateful-apps/'));
        assert.ok(
          !/"(GET|POST) \S*stateful-apps-gateway/.test(readLog()),
          "The gateway's requests are logged",
        );
      },
    );
  } finally {
    await stopChild(cluster.child);
    writeFileSync(join(backstage.folder, INDEX), original);
    for (const path of [
      own,
      join(backstage.folder, CONFIG_FILE),
      join(backstage.folder, FOLDER),
    ]) {
      rmSync(path, { recursive: true, force: true });
    }
  }
}
