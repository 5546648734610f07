import { AppUnderTest } from '../AppUnderTest';
import { condition } from '../compare/podTruth';
import { disturb } from '../cluster/disturb';
import { failuresOf, namespaceOf, Run } from '../Run';
import { agree, eventually } from '../settle';
import { readKubernetes } from '../truth/KubernetesTruth';
import { compareObjects, memberComparison } from './compareApp';
import { CONSUL_EVERY_MS } from './consulWhole';
import { steady } from './steady';

const SECOND = 1000;
const EVICTION_SLACK_SECONDS = 40;

/** The node that fails. */
const nodeOf = (run: Run) => run.workers[1];

/** A kubelet stops: its node becomes NotReady, its pods are to be evicted and cannot be; then it comes back. */
export async function nodeStopped(
  run: Run,
  apps: AppUnderTest[],
  how: 'stop' | 'power cut',
): Promise<void> {
  const name = nodeOf(run);
  const situation =
    how === 'stop' ? `${name} stopped` : `${name} without power`;
  const readyIs = (expected: string) =>
    eventually(60 * SECOND, async () => {
      const [node] = await run.kubectl.get(['node', name]);
      if (condition(node, 'Ready') !== expected) {
        throw new Error(`${name} does not become Ready=${expected}.`);
      }
    });
  await run.report.check(`${situation}, and back`, async () => {
    const tool = failuresOf(run);
    const evictionMs =
      ((await toleratedSeconds(run, apps)) + EVICTION_SLACK_SECONDS) * SECOND;
    await disturb(
      async () => {
        await tool.node(how === 'stop' ? ['stop'] : ['stop', '--hard'], name);
        await readyIs('Unknown');
        await compareAll(run, apps, `${situation}, NotReady`);
        await compareMembers(run, apps, `${situation}, NotReady`);
        await eventually(evictionMs, () => terminating(run, apps));
        await compareAll(run, apps, `${situation}, evicted`);
      },
      async () => {
        await tool.node(['start'], name);
        await readyIs('True');
      },
    );
    await Promise.all(
      apps.map(app =>
        steady(run, app, `${app.title}, ${name} is back`, 120 * SECOND),
      ),
    );
  });
}

async function compareAll(run: Run, apps: AppUnderTest[], situation: string) {
  for (const app of apps) {
    await run.report.check(`${app.title}, ${situation}`, () =>
      agree(15 * SECOND, () => compareObjects(run, app)),
    );
  }
}

/**
 * Compares members and quorum with the view of the servers on the other nodes.
 */
async function compareMembers(
  run: Run,
  apps: AppUnderTest[],
  situation: string,
) {
  for (const app of apps.filter(({ kind }) => kind === 'consul')) {
    await run.report.check(
      `${app.title}, ${situation}: members and quorum`,
      async () => {
        const { pods } = await readKubernetes(
          run.kubectl,
          namespaceOf(run, app),
          app.statefulSet,
        );
        const others = [...pods].filter(
          ([, { spec }]) => spec.nodeName !== nodeOf(run),
        );
        const servers = others.map(([name]) => name).sort();
        return agree(
          60 * SECOND,
          memberComparison(run, app, servers),
          CONSUL_EVERY_MS,
        );
      },
    );
  }
}

/** How long the apps' pods stay on an unreachable node. The default differs between clusters. */
async function toleratedSeconds(
  run: Run,
  apps: AppUnderTest[],
): Promise<number> {
  let longest = 0;
  for (const app of apps) {
    const pods = await run.kubectl.get(['-n', namespaceOf(run, app), 'pods']);
    for (const it of pods.flatMap(({ spec }) => spec.tolerations ?? [])) {
      if (it.key === 'node.kubernetes.io/unreachable')
        longest = Math.max(longest, it.tolerationSeconds ?? 0);
    }
  }
  return longest;
}

/** Until the pods of the lost node are being deleted. */
async function terminating(run: Run, apps: AppUnderTest[]): Promise<void> {
  for (const app of apps) {
    const { pods } = await readKubernetes(
      run.kubectl,
      namespaceOf(run, app),
      app.statefulSet,
    );
    for (const pod of pods.values()) {
      if (
        pod.spec.nodeName === nodeOf(run) &&
        !pod.metadata.deletionTimestamp
      ) {
        throw new Error(
          `${pod.metadata.name} is not evicted from ${nodeOf(run)}.`,
        );
      }
    }
  }
}
