import { SetupView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stopAll } from '../../../scripts/lib/children.mjs';
import { freePort } from '../../../scripts/lib/ports.mjs';
import {
  connect,
  savedSecrets,
  startBackend,
} from '../../control-plane/backstage';
import { CLUSTER } from '../backend/settings';
import { backedUp } from '../backups/backedUp';
import { NO_RULES } from '../cluster/admissionRules';
import { creation } from '../create/creations';
import { post, untilHealthy } from '../create/directCreation';
import { Scaffolder } from '../create/Scaffolder';
import { commandsIn } from '../documented';
import { kill } from '../repair/securedApp';
import { Skip } from '../Report';
import { Run } from '../Run';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';
import { hasKey, reaches } from './emptiedCluster';
import { databaseIn, restoreSets, scheduleDatabase } from './upgradedDatabase';
import {
  alertsOf,
  backupsOf,
  DELAY_SECONDS,
  keepsAll,
  objectsOf,
  UpgradedApps,
} from './upgradeObserved';

const STORY = 'previous-release';

/** A Backstage repository whose backend changes its code, and keeps its database and working directory. */
interface Installation {
  apps: UpgradedApps;
  directory: string;
  previous: string;
  deploy(code: string): Promise<void>;
}

/** A template for each app, so that the release's own action creates it. */
function templatesOf({ healthy, emptied, deleted }: UpgradedApps): object[] {
  const template = ({ ref }: ChangedApp, kind: string, input: object) =>
    creation(ref.name, `stateful-apps:${kind}:create`, ref, {
      entityRef: `component:default/${ref.name}`,
      entity: { owner: 'guests' },
      ...input,
    }).template;
  const claim = { type: 'claim', size: '1Gi' };
  const antiAffinity = { type: 'preferred' };
  return [
    template(healthy, 'consul', {
      preset: 'recommended',
      persistence: claim,
      antiAffinity,
    }),
    template(emptied, 'consul', { preset: 'course', antiAffinity }),
    template(deleted, 'nginx', { replicas: 1, volume: claim }),
  ];
}

async function setUp(apps: UpgradedApps): Promise<string> {
  const { healthy, emptied, deleted } = apps;
  const { run } = healthy;
  await Promise.all([
    scheduleDatabase(apps.database),
    ...[healthy, emptied, deleted].map(async ({ ref }) => {
      const scaffolder = new Scaffolder(run.api.baseUrl);
      const task = await scaffolder.run({ name: ref.name, ref }, {}, 480_000);
      assert.equal(task.status, 'completed', task.text);
      await untilHealthy(run, ref);
    }),
  ]);
  for (const app of [healthy, emptied]) {
    await eventually(60_000, () => app.sh(0, 'consul kv put kept yes'));
    await backedUp(app);
  }
  await deleted.kubectl('delete', `statefulset/${deleted.ref.name}`);
  await kill(emptied, [0, 1, 2]);
  await reaches(emptied, 'RecreatedEmpty');
  await eventually(
    240_000,
    async () => {
      const alerts = (await alertsOf(healthy)).map(it => it.payload);
      const text = JSON.stringify(alerts);
      assert(
        alerts.some(it => it.topic === 'deletion'),
        text,
      );
      assert(
        alerts.some(it => /\/emptied .* requires action/.test(it.title)),
        text,
      );
    },
    3_000,
  );
  // Later alerts of the loss, such as a failed backup, belong to this release.
  await sleep((DELAY_SECONDS + 10) * 1000);
  return (await alertsOf(healthy)).map(it => it.payload.title).join('; ');
}

/** Runs the first shell block of the newest changelog entry. */
async function followChangelog({
  apps,
  directory,
}: Installation): Promise<string> {
  const { checkout, kubectl } = apps.healthy.run;
  const changelog = await readFile(join(checkout, 'CHANGELOG.md'), 'utf8');
  const [block] = /```sh\n[^`]+```/.exec(changelog.split(/^## /m)[1])!;
  const script = commandsIn(block).replace(
    'node dist-packages/connect.mjs --context <context>',
    `${process.execPath} ${join(checkout, 'scripts', 'connect.mjs')} --yes`,
  );
  return kubectl.script(`cd ${directory}\n${script}`, 180_000);
}

async function failedChecks({ run }: ChangedApp): Promise<string[]> {
  const view = await post<SetupView>(run, 'setup/check', {});
  return [view, ...view.clusters]
    .flatMap(it => it.checks)
    .filter(it => it.status === 'failed')
    .map(it => `${it.id}: ${it.message}`);
}

/** Why the preflight refuses a new Consul with the defaults of `recommended`. */
function refusalOfNew({ run }: ChangedApp): Promise<string> {
  const app = new ChangedApp(run, STORY, 'new');
  const input = { preset: 'recommended', tls: undefined, acls: undefined };
  return app.findings(app.consul(input), 'refusal');
}

async function upgradeBlindly(installation: Installation): Promise<string> {
  const { apps, deploy } = installation;
  const { healthy } = apps;
  const alerts = await keepsAll(apps, () => deploy(healthy.run.checkout));
  // The owners may get one digest of what the release newly reports.
  assert(alerts.length <= 1, JSON.stringify(alerts));
  assert.deepEqual(await failedChecks(healthy), []);
  await backedUp(healthy);
  return alerts[0]?.payload.title ?? 'no new alert';
}

async function upgradeBySteps(installation: Installation): Promise<void> {
  const { apps, deploy } = installation;
  const { healthy } = apps;
  const alerts = await keepsAll(apps, async () => {
    await followChangelog(installation);
    await deploy(healthy.run.checkout);
  });
  assert.deepEqual(alerts, []);
  assert.deepEqual(await failedChecks(healthy), []);
  assert.equal(await refusalOfNew(healthy), '');
  await backedUp(healthy);
}

/** Restores every backup, and last the newest that has the key. */
async function restoreAll(app: ChangedApp): Promise<number> {
  const backups = await backupsOf(app);
  const withKey = await backupsOf(app, 'manual');
  assert(withKey.length > 0);
  await app.sh(0, 'consul kv put kept no');
  for (const backup of [
    ...backups.filter(it => !withKey.includes(it)),
    ...withKey,
  ]) {
    const { id } = await eventually(
      120_000,
      () => app.approve({ repair: 'restore', backup }),
      2_000,
    );
    const { state, why } = await app.ended(id);
    assert.equal(state, 'done', why);
  }
  await hasKey(app);
  return backups.length;
}

async function play(installation: Installation): Promise<void> {
  const { apps, previous, deploy } = installation;
  const { healthy, emptied } = apps;
  const { report, checkout } = healthy.run;
  let objects = '';
  const changesNothing = (code: string) => async () =>
    assert.deepEqual(await keepsAll(apps, () => deploy(code)), []);
  const isSetUp = await report.check(
    `${STORY}: it backs up, and reports a loss and a deletion`,
    async () => {
      await deploy(previous);
      const titles = await setUp(apps);
      objects = await objectsOf(healthy);
      return titles;
    },
  );
  if (!isSetUp) return;
  await healthy.step(
    'an upgrade without any step loses nothing, and backups continue',
    () => upgradeBlindly(installation),
  );
  await healthy.step("the changelog's steps suffice, and repeat no alert", () =>
    upgradeBySteps(installation),
  );
  await healthy.step('a downgrade changes nothing', changesNothing(previous));
  await healthy.step('nor does a second upgrade', changesNothing(checkout));
  await healthy.step('every backup restores', async () => {
    const counts = await Promise.all([healthy, emptied].map(restoreAll));
    return `${counts.join(' and ')} backups`;
  });
  await healthy.step('no pod or PVC was replaced', async () =>
    assert.equal(await objectsOf(healthy), objects),
  );
  await healthy.step('every set restores', () => restoreSets(apps.database));
}

/** Upgrades what the README of the checkout in `PREVIOUS_RELEASE` sets up. Its packages must be installed. */
export async function previousReleaseUpgraded(given: Run): Promise<void> {
  if (!process.env.PREVIOUS_RELEASE) {
    const reason = new Skip('PREVIOUS_RELEASE names no checkout.');
    await given.report.check(STORY, () => Promise.reject(reason));
    return;
  }
  const previous = resolve(process.env.PREVIOUS_RELEASE);
  // Each deployment replaces `api`.
  const run = { ...given };
  const { kubectl } = run;
  const [healthy, emptied, deleted] = ['healthy', 'emptied', 'deleted'].map(
    name => new ChangedApp(run, STORY, name),
  );
  const apps = { healthy, emptied, deleted, database: databaseIn(run, STORY) };
  const { namespace } = healthy.ref;
  const home = `${run.prefix}-upgraded`;
  const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-upgrade-'));
  const cwd = join(directory, 'packages', 'backend');
  const quick = join(directory, 'quick.yaml');
  // Under another address, the database would count as a copy.
  const port = await freePort();
  const deploy = async (code: string) => {
    await stopAll();
    run.api = await startBackend(
      directory,
      STORY,
      await savedSecrets(directory),
      templatesOf(apps),
      { code, cwd, port, configs: [join(previous, 'app-config.yaml'), quick] },
    );
  };
  try {
    await mkdir(cwd, { recursive: true });
    await writeFile(join(cwd, 'package.json'), '{ "name": "backend" }');
    await writeFile(
      quick,
      `statefulApps: { notifications: { delay: ${DELAY_SECONDS}s } }`,
    );
    for (const name of [home, namespace])
      await kubectl.run(['create', 'namespace', name]);
    await healthy.rules(NO_RULES);
    await connect(kubectl, directory, [namespace], home, previous);
    await kubectl.script(
      `cd ${directory}\n${process.execPath} ${join(previous, 'scripts', 'connect.mjs')} --cluster ${CLUSTER} --add --features snapshots,volumes --apply --yes`,
      180_000,
    );
    await play({ apps, directory, previous, deploy });
  } finally {
    await stopAll();
    // The names of its ClusterRoles do not start with the run's prefix.
    const manifests = join(directory, 'stateful-apps-setup', 'manifests');
    await kubectl.try(['delete', '--wait=false', '--filename', manifests]);
    const log = join(tmpdir(), `stateful-apps-test-${STORY}.log`);
    // There is no log if `connect` has failed.
    await cp(join(directory, `${STORY}.log`), log).catch(() => {});
    await rm(directory, { recursive: true, force: true });
  }
}
