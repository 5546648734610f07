// The step `control-plane` of `npm run test:slow`. See contributing/testing.md.
import { rmSync } from 'node:fs';
import { mkdtemp, readdir, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stopAll } from '../../scripts/lib/children.mjs';
import { CLUSTER } from '../real-cluster/backend/settings';
import { createAccounts } from '../real-cluster/cluster/accounts';
import { Kubectl } from '../real-cluster/cluster/Kubectl';
import { creation } from '../real-cluster/create/creations';
import { Scaffolder } from '../real-cluster/create/Scaffolder';
import { Report } from '../real-cluster/Report';
import { Run } from '../real-cluster/Run';
import { FORBIDDEN } from '../real-cluster/stages/forbiddenKinds';
import { checkout, connect, startBackend } from './backstage';
import * as checks from './checks';
import { ControlPlane } from './ControlPlane';
import { imitateNodes } from './imitateNodes';

const report = new Report(line => console.log(line));

/** Users get their roles in one of two ways. Each way has a namespace and a backend. */
const NAMESPACES = ['connect', 'manifests'];

/** Applies `docs/rbac`, and returns its tokens under the variables of `connect`. */
async function applyManifests(kubectl: Kubectl): Promise<NodeJS.ProcessEnv> {
  const accounts = await createAccounts(kubectl, checkout, 'docs', FORBIDDEN);
  for (const namespace of NAMESPACES) {
    await accounts.allowProbing(namespace);
    await accounts.allowCreating(namespace);
    await accounts.allowRepairing(namespace);
    await accounts.allowBackingUp(namespace);
  }
  return {
    STATEFUL_APPS_REAL_READ_ALL_TOKEN: accounts.read,
    STATEFUL_APPS_REAL_PROBE_TOKEN: accounts.probe,
    STATEFUL_APPS_REAL_CREATE_TOKEN: accounts.create,
    STATEFUL_APPS_REAL_REPAIR_TOKEN: accounts.repair,
    STATEFUL_APPS_REAL_BACKUP_TOKEN: accounts.backup,
  };
}

/** Starts a backend with these secrets, and checks its setup. */
async function setUp(
  kubectl: Kubectl,
  directory: string,
  namespace: string,
  secrets: NodeJS.ProcessEnv,
) {
  const ref = (name: string) => ({ cluster: CLUSTER, namespace, name });
  const volume = { type: 'claim', size: '1Gi' };
  const apps = Object.entries({
    nginx: { volume },
    consul: { persistence: volume, tls: false, acls: false },
  }).map(([name, input]) =>
    creation(name, `stateful-apps:${name}:create`, ref(name), {
      ifExists: 'update',
      ...input,
    }),
  );
  const templates = apps.map(it => it.template);
  const api = await startBackend(directory, namespace, secrets, templates);
  // The helpers that the checks call use only these parts of a run.
  const run = { kubectl, api, scaffolder: new Scaffolder(api.baseUrl) } as Run;
  const check = (name: string, play: () => Promise<string>) =>
    report.check(`roles of ${namespace}: ${name}`, play);
  await check('the setup check passes', () => checks.setupPassed(run));
  return { run, check, apps, plain: ref('plain') };
}

async function operate(backend: Awaited<ReturnType<typeof setUp>>) {
  const { run, check, apps, plain } = backend;
  await checks.applyPlainApp(run, plain);
  for (const app of apps) {
    await check(`${app.name} is created, and a rerun changes nothing`, () =>
      checks.createdOnce(run, app),
    );
  }
  await check('a restart finishes', () => checks.restarted(run, plain));
  await check('a scale-down finishes', () => checks.scaledDown(run, plain));
}

async function play(plane: ControlPlane, directory: string): Promise<void> {
  const { kubectl } = plane;
  for (const name of ['backstage', ...NAMESPACES])
    await kubectl.run(['create', 'namespace', name]);
  const [secrets, tokens] = await Promise.all([
    connect(kubectl, directory, NAMESPACES),
    applyManifests(kubectl),
  ]);
  const backends = await Promise.all([
    setUp(kubectl, directory, 'connect', secrets),
    setUp(kubectl, directory, 'manifests', { ...secrets, ...tokens }),
  ]);
  await Promise.all(backends.map(operate));
  await report.check('the read roles can write nothing', () =>
    checks.onlyReads(kubectl, [...NAMESPACES, 'kube-node-lease']),
  );
  await report.check('statuses return after the API server restarts', () =>
    checks.statusesReturn(backends[0].run, plane, backends[0].plain),
  );
}

async function printLogs(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (!name.endsWith('.log')) continue;
    const lines = (await readFile(join(directory, name), 'utf8')).split('\n');
    for (const line of lines.slice(-10)) report.say(`${name}: ${line}`);
  }
}

async function main(): Promise<void> {
  const directory = await mkdtemp(
    join(tmpdir(), 'stateful-apps-control-plane-'),
  );
  // Also cleans up after Ctrl-C.
  process.once('exit', () =>
    rmSync(directory, { recursive: true, force: true }),
  );
  await report.check('the run itself', async () => {
    const plane = await ControlPlane.start(directory);
    const stopNodes = await imitateNodes(plane.kubectl);
    await play(plane, directory).finally(stopNodes);
  });
  const hasFailed = report.count('failed') > 0;
  if (hasFailed) await printLogs(directory);
  await stopAll();
  console.log(report.summary);
  process.exit(hasFailed ? 1 : 0);
}

void main();
