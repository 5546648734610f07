import assert from 'node:assert/strict';
import { KubernetesObject } from '../cluster/Kubectl';
import { OwnedApp } from '../disasters/OwnedApp';
import { postgresManifest, sql } from '../disasters/postgres';
import {
  assertNothingLeft,
  assertState,
  ended,
  passedUnattended,
  PATIENCE_MS,
  schedule,
  startTest,
  testPod,
} from './tested';

/** Seven rows fill a page of 8 KiB. */
const ROWS = 860_000;
const ROUNDS = 5;
const MOST_RATIO = 1.25;

async function deployGigabyte(app: OwnedApp): Promise<void> {
  const objects: Array<Record<string, any>> = await postgresManifest(app);
  const { template, volumeClaimTemplates } = objects.at(-1)!.spec;
  volumeClaimTemplates[0].spec.resources.requests.storage = '2Gi';
  // Without these, the WAL would double the copy.
  template.spec.containers[0].args = [
    '--wal_level=minimal',
    '--max_wal_senders=0',
  ];
  await app.apply(objects);
  await app.ready();
  await app.run.kubectl.run(
    [
      ...['-n', app.ref.namespace, 'exec', 'postgres-0', '--'],
      ...['psql', '-U', 'postgres', '-v', 'ON_ERROR_STOP=1', '-c'],
      `create table orders as select n, repeat(md5(n::text), 32) from generate_series(1, ${ROWS}) n`,
      ...['-c', 'vacuum analyze orders', '-c', 'checkpoint'],
    ],
    { timeoutMs: PATIENCE_MS },
  );
  const bytes = Number(await sql(app, "select pg_table_size('orders')"));
  assert(bytes >= 1e9, `The table has only ${bytes} bytes.`);
}

/** From the request until the result is there, and the pod is gone. */
async function byPlugin(app: OwnedApp): Promise<void> {
  const { id } = await startTest(app);
  await assertState(app, await ended(app, it => it.id === id, 250), 'passed');
  await app.run.kubectl.script(
    `kubectl -n ${app.ref.namespace} wait pod -l stateful-apps.io/test-of --for=delete --timeout=5m`,
    PATIENCE_MS,
  );
}

/** Runs the same pod and reads its log with kubectl, without the labels by which the plugin would claim it. */
async function byHand(app: OwnedApp, like: KubernetesObject): Promise<void> {
  const name = `${app.ref.name}-restore-test-by-hand`;
  const pod = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      labels: like.metadata.labels,
      ownerReferences: like.metadata.ownerReferences,
    },
    spec: { ...like.spec, nodeName: undefined },
  }).replaceAll('"stateful-apps.io/', '"example.com/');
  const run = (args: string[], input?: string) =>
    app.run.kubectl.run(['-n', app.ref.namespace, ...args, '-f', '-'], {
      input,
      timeoutMs: PATIENCE_MS,
    });
  await run(['create'], pod);
  await run(
    ['wait', '--for=jsonpath={.status.phase}=Succeeded', '--timeout=9m'],
    pod,
  );
  await app.kubectl('logs', name);
  await run(['delete'], pod);
}

const median = (values: number[]) =>
  [...values].sort((a, b) => a - b)[values.length >> 1];

/** Times a test of 1 GB, in turns with the same steps by hand. */
export async function gigabyteTimed(app: OwnedApp): Promise<void> {
  let pod: KubernetesObject;
  await app.step('1 GB of PostgreSQL passes', async () => {
    await deployGigabyte(app);
    await schedule(app);
    pod = await testPod(app);
    return (await passedUnattended(app)).reason;
  });
  await app.step(`it takes at most ${MOST_RATIO} times as long`, async () => {
    const timed = async (work: () => Promise<void>) => {
      await assertNothingLeft(app);
      const start = performance.now();
      await work();
      return (performance.now() - start) / 1000;
    };
    const plugin: number[] = [];
    const hand: number[] = [];
    while (hand.length < ROUNDS) {
      plugin.push(await timed(() => byPlugin(app)));
      hand.push(await timed(() => byHand(app, pod)));
    }
    const ratio = median(plugin) / median(hand);
    const listed = (times: number[]) => times.map(it => it.toFixed(1));
    const result = `${ratio.toFixed(2)} times: ${listed(plugin).join(', ')} s, and by hand ${listed(hand).join(', ')} s`;
    assert(ratio <= MOST_RATIO, result);
    return result;
  });
}
