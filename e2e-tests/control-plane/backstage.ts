import { openSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { startChild } from '../../scripts/lib/children.mjs';
import { freePort } from '../../scripts/lib/ports.mjs';
import { typeScriptArguments } from '../../scripts/lib/typeScriptArguments.mjs';
import { Api } from '../real-cluster/backend/Api';
import { CLUSTER } from '../real-cluster/backend/settings';
import { signIn } from '../real-cluster/backend/signIn';
import { Kubectl } from '../real-cluster/cluster/Kubectl';
import { manifest } from '../real-cluster/cluster/manifest';
import { eventually, Final } from '../real-cluster/settle';
import { shell } from '../real-cluster/shell';

export const checkout = resolve(__dirname, '..', '..');

/** The files by which `connect` recognizes a Backstage repository. */
const REPOSITORY = {
  'backstage.json': '{}',
  'package.json': '{ "workspaces": ["packages/*"] }',
};

/** The options of the README's `connect` command, with these tests' names. */
async function readmeOptions(
  code: string,
  namespaces: string[],
): Promise<string[]> {
  const readme = await readFile(join(code, 'README.md'), 'utf8');
  const [, options] = /connect\.mjs --context \S+ ([^`]+)/.exec(readme)!;
  const names: Record<string, string> = {
    platform: 'guests',
    shop: namespaces.join(),
    "'team-*'": namespaces.map(it => `${it}*`).join(),
    'shop=team-shop': namespaces.map(it => `${it}=guests`).join(),
  };
  return options.match(/[^\s\\]+/g)!.map(it => names[it] ?? it);
}

/**
 * Runs the README's `connect` command, and returns the secrets that it saves.
 *
 * @param home - The namespace of the ServiceAccounts.
 * @param release - Another checkout, whose README runs without further choices.
 */
export async function connect(
  kubectl: Kubectl,
  directory: string,
  namespaces: string[],
  home = 'backstage',
  release?: string,
): Promise<NodeJS.ProcessEnv> {
  for (const [name, text] of Object.entries(REPOSITORY))
    await writeFile(join(directory, name), text);
  const { code, stdout, stderr } = await shell(
    process.execPath,
    [
      join(release ?? checkout, 'scripts', 'connect.mjs'),
      ...(await readmeOptions(release ?? checkout, namespaces)),
      ...['--kubeconfig', kubectl.kubeconfig, '--name', CLUSTER],
      ...['--service-account-namespace', home, '--yes'],
      ...['--backup-store', join(directory, 'backups')],
      ...(release ? [] : ['--backup-location', 'remote']),
    ],
    { cwd: directory, timeoutMs: 180_000 },
  );
  if (code !== 0) throw new Error(`connect failed:\n${stdout}${stderr}`);
  return savedSecrets(directory);
}

/** The variables that `connect` has saved. */
export async function savedSecrets(
  directory: string,
): Promise<NodeJS.ProcessEnv> {
  const secrets = join(directory, 'stateful-apps-setup', 'secrets.env');
  return parseEnv(await readFile(secrets, 'utf8'));
}

/** What a backend runs, and where. */
interface Deployment {
  /** A checkout. */
  code: string;
  cwd: string;
  /** The files that precede the one of `connect`. */
  configs: string[];
  /** Default: a free one. */
  port?: number;
}

const THIS_CHECKOUT: Deployment = {
  code: checkout,
  cwd: join(checkout, 'packages', 'backend'),
  configs: [join(checkout, 'app-config.yaml')],
};

/**
 * Starts the example backend with the config of `connect`. Returns its API as the guest.
 *
 * @param name - Backends of one name have the same database and log.
 */
export async function startBackend(
  directory: string,
  name: string,
  secrets: NodeJS.ProcessEnv,
  templates: object[],
  { code, cwd, configs, port: fixedPort } = THIS_CHECKOUT,
): Promise<Api> {
  const own = join(directory, name);
  const port = fixedPort ?? (await freePort());
  const baseUrl = `http://127.0.0.1:${port}`;
  const locations = [
    join(checkout, 'examples', 'org.yaml'),
    join(own, 'templates.yaml'),
  ].map(target => ({
    type: 'file',
    target,
    rules: [{ allow: ['User', 'Group', 'Template'] }],
  }));
  const database = { connection: { directory: own } };
  await mkdir(own, { recursive: true });
  await writeFile(join(own, 'templates.yaml'), manifest(templates));
  await writeFile(
    join(own, 'config.yaml'),
    manifest([
      {
        backend: { baseUrl, listen: { port }, database },
        catalog: { locations },
      },
    ]),
  );
  const log = openSync(`${own}.log`, 'a');
  const child = startChild(
    process.execPath,
    [
      ...typeScriptArguments(),
      join(code, 'packages', 'backend', 'src', 'index.ts'),
      ...configs.flatMap(file => ['--config', file]),
      ...['--config', join(directory, 'app-config.stateful-apps.yaml')],
      ...['--config', join(own, 'config.yaml')],
    ],
    {
      cwd,
      env: { ...process.env, ...secrets, NODE_ENV: 'development' },
      stdio: ['ignore', log, log],
    },
  );
  return eventually(300_000, async () => {
    if (child.exitCode !== null)
      throw new Final(new Error('The backend has exited.'));
    const api = new Api(baseUrl, await signIn(baseUrl));
    const [cluster] = (await api.apps('limit=1')).clusters;
    if (cluster?.state !== 'live') throw new Error(JSON.stringify(cluster));
    return api;
  });
}
