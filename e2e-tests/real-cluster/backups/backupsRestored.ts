import {
  AppRef,
  BackupRun,
  BackupsView,
} from '@stateful-apps/backstage-plugin-common';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { APPS, AppUnderTest } from '../AppUnderTest';
import { appPath } from '../backend/appPath';
import { KubectlProxy } from '../cluster/KubectlProxy';
import { completed } from '../create/created';
import { documentedCommands } from '../documented';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { Skip } from '../Report';
import { refOf, Run } from '../Run';
import { eventually } from '../settle';
import { shell } from '../shell';
import { applyApp, rolledOut } from '../stages/applyApps';
import { CONSUL_EVERY_MS, consulWhole } from '../stages/consulWhole';
import { readConsulVersion } from '../truth/consulVersion';
import { clusterRenamed } from './clusterRenamed';
import { ConsulKeys, KEY_COUNT } from './ConsulKeys';

const WITHIN_MS = 180_000;
const READ_A_KEY = ['consul', 'kv', 'get', 'data/1/café-1'];

/** Three servers without volumes, and a client agent. */
export const BACKED_UP: AppUnderTest = { ...APPS.consul, namespace: 'backups' };

export const BACKUP_STEPS = [clusterRenamed, plainRestored, securedRestored];

/** Loses all servers of a plain Consul cluster, and restores its backup. */
async function plainRestored(run: Run): Promise<void> {
  const ref = refOf(run, BACKED_UP);
  await inOwnNamespace(run, ref, async proxy => {
    await applyApp(run.kubectl, ref.namespace, BACKED_UP);
    await run.allowProbing(ref.namespace);
    await run.allowRepairing(ref.namespace);
    await run.allowBackingUp(ref.namespace);
    await rolledOut(run.kubectl, ref.namespace, BACKED_UP);
    await consulWhole(run, BACKED_UP);
    // The client retries its join every 30 s, and a restore finds it only if the backup has it.
    const clientRegistered = async () => {
      const nodes = await run.kubectl.mustExec(ref.namespace, 'consul-client', [
        'consul',
        'catalog',
        'nodes',
      ]);
      if (!nodes.includes('consul-client')) throw new Error(nodes);
    };
    await eventually(WITHIN_MS, clientRegistered, CONSUL_EVERY_MS);
    const keys = new ConsulKeys(proxy, ref);
    const id = await restoredAfterLoss(run, ref, keys, 'backups, plain');
    if (!id) return;
    await run.report.check(
      'backups, plain: the client agent is connected',
      async () => {
        await run.kubectl.mustExec(ref.namespace, 'consul-client', READ_A_KEY);
      },
    );
    await run.report.check(
      'backups: restored with the manual’s steps without Backstage',
      () => restoredByHand(run, ref, { keys, proxy }, id),
    );
  });
}

/** The same with TLS and ACLs. The `initial_management` token is the `snapshotToken`. */
async function securedRestored(run: Run): Promise<void> {
  const { ref } = run.creations.backedUp;
  await inOwnNamespace(run, ref, async proxy => {
    await run.allowCreating(ref.namespace);
    await run.allowConnecting(ref.namespace);
    await run.allowRepairing(ref.namespace);
    await run.allowBackingUp(ref.namespace);
    await completed(run, run.creations.backedUp);
    const { readToken, snapshotToken } = await configureAccess(run, ref);
    const keys = new ConsulKeys(proxy, ref, snapshotToken);
    const title = 'backups, TLS and ACLs';
    if (!(await restoredAfterLoss(run, ref, keys, title))) return;
    await run.report.check(`${title}: the read token works again`, async () => {
      await run.kubectl.run(
        [
          ...[
            '--namespace',
            ref.namespace,
            'exec',
            '--stdin',
            keys.servers[0],
            '--',
          ],
          ...[
            'consul',
            'operator',
            'raft',
            'list-peers',
            '-token-file=/dev/stdin',
          ],
        ],
        { input: readToken },
      );
    });
  });
}

async function inOwnNamespace(
  { kubectl }: Run,
  { namespace }: AppRef,
  test: (proxy: KubectlProxy) => Promise<void>,
): Promise<void> {
  const proxy = await KubectlProxy.start(kubectl);
  try {
    await test(proxy);
  } finally {
    proxy.stop();
    await kubectl.run(['delete', 'namespace', namespace, '--wait=false']);
  }
}

/** Gives the backend the CA, a read token and the snapshot token. */
async function configureAccess(run: Run, ref: AppRef) {
  const secret = async (name: string, key: string) => {
    const [{ data }] = await run.kubectl.get([
      ...['--namespace', ref.namespace, `secret/${ref.name}-${name}`],
    ]);
    return Buffer.from(data[key], 'base64');
  };
  const script = await documentedCommands(
    run.checkout,
    'consul-access.md',
    'Create a read token',
  );
  const output = await run.kubectl.script(
    script
      .replaceAll('registry', ref.name)
      .replaceAll('-n course', `-n ${ref.namespace}`),
  );
  const token = /^SecretID:\s+(\S+)$/m.exec(output)?.[1];
  if (!token) throw new Error('consul acl token create printed no SecretID.');
  const { caFile, tokenFile, snapshotTokenFile } = run.access(ref);
  await writeFile(caFile, await secret('tls', 'ca.crt'));
  await writeFile(tokenFile, token);
  const snapshotToken = (await secret('acl', 'token')).toString().trim();
  await writeFile(snapshotTokenFile, snapshotToken);
  return { readToken: token, snapshotToken };
}

/** Backs up, kills all servers and restores. Returns the backup's ID if every check passed. */
export async function restoredAfterLoss(
  run: Run,
  ref: AppRef,
  keys: ConsulKeys,
  title: string,
): Promise<string | undefined> {
  const api = await run.api.forGuest();
  const path = `${appPath(ref)}/backups`;
  const hasReason = (wanted: string) =>
    eventually(WITHIN_MS, async () => {
      const { reason, sentence } = (await run.api.app(ref)).verdict;
      if (reason !== wanted) throw new Error(`${reason}: ${sentence}`);
    });
  let id = '';

  const backUp = async () => {
    await readConsulVersion(run, ref.namespace, keys.servers[0]);
    await keys.write();
    await hasReason('Healthy');
    const started = (await api.post(path, {})) as BackupRun;
    const ended = await eventually(WITHIN_MS, async () => {
      const now = (await api.get(`${path}/runs/${started.id}`)) as BackupRun;
      if (now.state === 'running')
        throw new Error('The backup is still running.');
      return now;
    });
    if (ended.state !== 'succeeded') throw new Error(ended.error);
    const [newest] = ((await api.get(path)) as BackupsView).items;
    if (newest?.id !== ended.backupId || newest.counts?.keys !== KEY_COUNT) {
      throw new Error(`The newest backup is ${JSON.stringify(newest)}.`);
    }
    id = newest.id;
    return `${newest.snapshot.bytes} bytes`;
  };

  const loseAll = async () => {
    await run.kubectl.run([
      ...['--namespace', ref.namespace, 'delete', 'pod', ...keys.servers],
      ...['--force', '--grace-period=0'],
    ]);
    await hasReason('RecreatedEmpty');
    await eventually(WITHIN_MS, () => keys.expectNone(), CONSUL_EVERY_MS);
    const { recovery } = (await api.get(path)) as BackupsView;
    if (recovery?.backupId !== id) {
      throw new Error(`Offered: ${JSON.stringify(recovery)}. Expected ${id}.`);
    }
    return recovery.message;
  };

  const restore = async () => {
    const desk = new RepairApiDriver(run, ref);
    const request = { repair: 'restore', backup: id } as const;
    await desk.planned(request);
    let steps = '';
    const at = await keys.firstKeptWrite(async () => {
      steps = await desk.done(await desk.begin(request));
    });
    const seconds = (at - desk.approvedAt) / 1000;
    return `first write ${seconds.toFixed(1)} s after approval; ${steps}`;
  };

  const checks: Array<[string, () => Promise<string | void>]> = [
    [`${KEY_COUNT} keys are backed up`, backUp],
    ['all servers are lost, and the backup is offered', loseAll],
    ['restored', restore],
    ['every key is back', () => keys.expectAll()],
    ['healthy again', () => hasReason('Healthy')],
  ];
  for (const [name, check] of checks) {
    if (!(await run.report.check(`${title}: ${name}`, check))) return undefined;
  }
  return id;
}

/** Loses all servers again, and follows the manual's steps without Backstage. */
async function restoredByHand(
  run: Run,
  { namespace }: AppRef,
  { keys, proxy }: { keys: ConsulKeys; proxy: KubectlProxy },
  id: string,
): Promise<string> {
  for (const program of ['age', 'curl', 'jq']) {
    await shell(program, ['--version']).catch(() => {
      throw new Skip(`${program} is not installed`);
    });
  }
  const { directory, key } = run.backupStore;
  const files = await readdir(directory, { recursive: true });
  const stored = files.find(name => name.includes(id) && name.endsWith('.age'));
  if (!stored) throw new Error(`The store has no .age file for ${id}.`);
  const file = join(directory, stored);
  await run.kubectl.run([
    ...['--namespace', namespace, 'delete', 'pod', ...keys.servers],
    ...['--force', '--grace-period=0'],
  ]);
  await eventually(WITHIN_MS, () => keys.expectNone(), CONSUL_EVERY_MS);
  const addressOf = async (pod: string): Promise<string> =>
    (await run.kubectl.get(['--namespace', namespace, `pod/${pod}`]))[0].status
      .podIP;
  const api = `/api/v1/namespaces/${namespace}/pods/${keys.servers[0]}:8500/proxy`;
  const steps = await documentedCommands(
    run.checkout,
    'backup-restore.md',
    'Restore without Backstage',
  );
  const folder = await mkdtemp(join(tmpdir(), 'stateful-apps-restore-'));
  try {
    await writeFile(join(folder, 'backup-key.txt'), key);
    await run.kubectl.script(`cd '${folder}'
      cp '${file}' backup.snap.age
      cp '${file.replace(/snap\.age$/, 'json')}' backup.json
      export no_proxy=127.0.0.1
      CONSUL_HTTP_ADDR='${proxy.url}${api}'
      CLIENT_IPS=${await addressOf('consul-client')}
      ${steps}`);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  const running = await Promise.all(keys.servers.map(addressOf));
  const served = await proxy.fetch(`${api}/v1/health/service/consul?passing`);
  const dead = ((await served.json()) as Array<{ Node: { Address: string } }>)
    .map(({ Node }) => Node.Address)
    .filter(address => !running.includes(address));
  if (dead.length > 0) throw new Error(`The catalog serves ${dead}.`);
  // Followers install the snapshot after the leader has responded, and the
  // client needs a server.
  const check = async () => {
    await run.kubectl.mustExec(namespace, 'consul-client', READ_A_KEY);
    return keys.expectAll();
  };
  return eventually(WITHIN_MS, check, CONSUL_EVERY_MS);
}
