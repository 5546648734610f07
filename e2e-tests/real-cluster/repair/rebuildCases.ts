import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { writeFile } from 'node:fs/promises';
import { makeCertificates } from '../../../plugins/kubernetes-backend-module-stateful-apps/src/__testUtils__/makeCertificates';
import { CLUSTER } from '../backend/settings';
import { applyCompliant } from '../cluster/compliant';
import { Run } from '../Run';
import { eventually } from '../settle';
import {
  MANAGEMENT_TOKEN,
  RebuildCase,
  rebuildManifest,
} from './rebuildManifests';
import { RepairApiDriver } from './RepairApiDriver';

const SECOND = 1000;

const CASES: RebuildCase[] = [
  { name: 'client-agent', hasClient: true },
  { name: 'other-port', httpPort: 8080, hasNodeId: true },
  { name: 'acls', hasAcls: true },
  { name: 'https', isHttpsOnly: true },
  { name: 'https-acls', isHttpsOnly: true, hasAcls: true },
];

function refOf(prefix: string, { name }: RebuildCase): AppRef {
  const namespace = `${prefix}-rebuild-${name}`;
  return { cluster: CLUSTER, namespace, name: 'consul' };
}

/** What the backend's config needs for this stage. */
export function rebuildSettings(prefix: string): {
  repaired: string[];
  guarded: AppRef[];
} {
  return {
    repaired: CASES.map(which => refOf(prefix, which).namespace),
    guarded: CASES.filter(which => which.hasAcls).map(which => ({
      ...refOf(prefix, which),
      allowPlainHttp: !which.isHttpsOnly,
    })),
  };
}

/** Rebuilds clusters without volumes whose setup differs from the plain one. */
export async function rebuildCases(run: Run, cases = CASES): Promise<void> {
  for (const which of cases) {
    const { namespace } = refOf(run.prefix, which);
    await run.kubectl.run(['create', 'namespace', namespace]);
    await run.report.check(`a rebuild keeps the data: ${which.name}`, () =>
      rebuild(run, which),
    );
    await run.kubectl.run(['delete', 'namespace', namespace, '--wait=false']);
  }
}

async function rebuild(run: Run, which: RebuildCase): Promise<string> {
  const { kubectl } = run;
  const ref = refOf(run.prefix, which);
  const { namespace } = ref;
  const certificates = makeCertificates();
  await run.allowProbing(namespace);
  await run.allowConnecting(namespace);
  await run.allowRepairing(namespace);
  await applyCompliant(
    kubectl,
    namespace,
    rebuildManifest(which, certificates),
  );
  const address = which.isHttpsOnly
    ? 'https://127.0.0.1:8501'
    : `127.0.0.1:${which.httpPort ?? 8500}`;
  const consul = (pod: string, ...words: string[]) =>
    kubectl.mustExec(namespace, pod, [
      ...['env', `CONSUL_HTTP_ADDR=${address}`],
      ...(which.isHttpsOnly ? ['CONSUL_CACERT=/tls/ca'] : []),
      ...[`CONSUL_HTTP_TOKEN=${MANAGEMENT_TOKEN}`, 'consul', ...words],
    ]);
  const onServer = (...words: string[]) => consul('consul-0', ...words);
  const requireShop = async () => {
    const services = await consul('shop', 'catalog', 'services');
    if (!services.includes('shop')) throw new Error('shop is not registered.');
  };
  await eventually(180 * SECOND, () => onServer('kv', 'put', 'before', 'kept'));
  if (which.hasClient) await eventually(90 * SECOND, requireShop);
  const files = run.access(ref);
  if (which.hasAcls) {
    const readToken = await createReadToken(onServer);
    await writeFile(files.caFile, certificates.ca);
    await writeFile(files.tokenFile, readToken);
    await writeFile(files.snapshotTokenFile, readToken);
  }
  await eventually(120 * SECOND, async () => {
    const { verdict } = await run.api.app(ref);
    if (verdict.state !== 'healthy') throw new Error(verdict.sentence);
  });

  const lost = ['consul-1', 'consul-2'];
  await kubectl.run(['-n', namespace, 'delete', 'pod', ...lost, '--now']);
  const desk = new RepairApiDriver(run, ref);
  const request = { repair: 'quorum' } as const;
  if (which.hasAcls) {
    // So far the snapshotToken is the read token.
    const approval = desk.approve(request, await desk.planned(request));
    await desk.denied(approval, /as a management token.*Nothing was changed/);
    await writeFile(files.snapshotTokenFile, MANAGEMENT_TOKEN);
  }
  const repair = await desk.begin(request);
  const times = await desk.done(repair);
  const { why, steps } = await desk.ended(repair);
  // Without a CA for Consul's API, comparing the servers is left to the operator.
  const isCompared = which.hasAcls || !which.isHttpsOnly;
  if (isCompared && !why?.startsWith('Recovered the data of '))
    throw new Error(why);
  const keys = await onServer('kv', 'get', '-recurse');
  if (keys !== 'before:kept') throw new Error(`The keys are: ${keys}`);
  if (which.hasClient) {
    await requireShop();
    const notes = steps.flatMap(step => step.notes.map(({ text }) => text));
    if (!notes.includes('Client agents reconnected: 1 of 1.')) {
      throw new Error(`The report counts no client agent: ${notes.join(' ')}`);
    }
  }
  return times;
}

async function createReadToken(
  consul: (...words: string[]) => Promise<string>,
): Promise<string> {
  const rules =
    'operator = "read" agent_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';
  await consul('acl', 'policy', 'create', '-name=read', `-rules=${rules}`);
  const flags = ['-policy-name=read', '-format=json'];
  return JSON.parse(await consul('acl', 'token', 'create', ...flags)).SecretID;
}
