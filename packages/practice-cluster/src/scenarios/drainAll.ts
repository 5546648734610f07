import { ClusterStage } from './Stage';

/**
 * A leave takes ten seconds, and the replacement is a voter within a minute. A
 * busy host takes longer.
 */
const PATIENCE_MS = 300_000;

/**
 * Drains the app's nodes in the recommended order. As recommended, uncordons
 * each node and waits for a healthy app before the next.
 *
 * @param look - waits briefly, then takes an observation.
 * @internal
 */
export async function drainAll(
  stage: ClusterStage,
  look: () => Promise<void>,
): Promise<void> {
  const until = async (what: string, isSo: () => Promise<boolean>) => {
    const end = stage.now() + PATIENCE_MS;
    while (!(await isSo())) {
      if (stage.now() > end) throw new Error(`It takes too long: ${what}.`);
      await look();
    }
  };
  const isHealthy = async () =>
    (await stage.view())?.verdict.state === 'healthy';
  await until('all is well', isHealthy);
  const { nodes = [] } = (await stage.drainOrder?.()) ?? {};
  if (nodes.length === 0) throw new Error('No order is told.');
  for (const { node, identities } of nodes) {
    const before = await findUids(stage, identities);
    const refusal = await stage.act({ kind: 'drain', node, pods: identities });
    if (refusal) throw new Error(`${node} cannot be drained: ${refusal}.`);
    await until(`${node} is empty`, async () => {
      const left = await findUids(stage, identities);
      return !left.some(uid => before.includes(uid));
    });
    await stage.act({ kind: 'uncordon', node });
    await until(`all is well after ${node}`, isHealthy);
  }
}

async function findUids(
  stage: ClusterStage,
  names: readonly string[],
): Promise<string[]> {
  const pods = await stage.pods();
  return pods
    .filter(({ metadata }) => names.includes(metadata.name))
    .map(({ metadata }) => metadata.uid);
}
