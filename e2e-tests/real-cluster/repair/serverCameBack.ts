import { APPS, AppUnderTest } from '../AppUnderTest';
import { disturb } from '../cluster/disturb';
import { failuresOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { RepairBench } from './RepairBench';
import { RepairApiDriver } from './RepairApiDriver';

const REQUEST = { repair: 'quorum' } as const;
const MACHINES_OFF = 'stateful-apps.io/machines-off';

export const RETURNING: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'a server that comes back',
  namespace: 'returning',
};

/** When a node's outage began. Kubernetes takes a while to detect it. */
async function outageOf(run: Run, node: string): Promise<string> {
  const [{ status }] = await run.kubectl.get([`node/${node}`]);
  const ready = status.conditions.find(
    ({ type }: { type: string }) => type === 'Ready',
  );
  if (ready.status === 'True') throw new Error(`${node} is still ready.`);
  return ready.lastTransitionTime;
}

/**
 * Loses two servers: one permanently, and one to a partition, where it keeps
 * running. An operator wrongly confirms that its host is off, and it returns
 * while the plan is under review. Before that, the third server's node is
 * briefly cordoned, as at the start of a drain.
 */
export async function serverCameBack(run: Run): Promise<void> {
  const tool = failuresOf(run);
  const bench = await RepairBench.open(run, RETURNING);
  const desk = new RepairApiDriver(run, refOf(run, RETURNING));
  const kubectl = (...words: string[]) =>
    run.kubectl.run(['--namespace', bench.namespace, ...words]);
  try {
    const pods = await run.kubectl.get([
      ...['--namespace', bench.namespace, 'pod/consul-0', 'pod/consul-2'],
    ]);
    const [kept, node] = pods.map(({ spec }) => spec.nodeName as string);
    await disturb(
      async () => {
        await tool.node(['unplug'], node);
        await kubectl(
          ...['delete', 'pod', 'consul-1', 'consul-2'],
          ...['--force', '--grace-period=0'],
        );
        await bench.check('no repair while its node is only cut off', () =>
          desk.refusal(REQUEST, 'LostServersFenced', 'NoWayBack'),
        );
        await bench.check('no repair while a drain may come', async () => {
          const set = `statefulset/${RETURNING.statefulSet}`;
          const outage = await eventually(120_000, () => outageOf(run, node));
          const word = `${node}@${outage} by somebody who is wrong`;
          await kubectl('annotate', set, `${MACHINES_OFF}=${word}`);
          await desk.planned(REQUEST);
          return disturb(
            async () => {
              await run.kubectl.run(['cordon', kept]);
              return desk.refusal(REQUEST, 'NobodyElseActs');
            },
            async () => {
              await run.kubectl.run(['uncordon', kept]);
            },
          );
        });
        await bench.check('no repair once it is back', async () => {
          const plan = await desk.planned(REQUEST);
          await tool.node(['plug'], node);
          await eventually(60_000, async () => {
            const { id } = await desk.plan(REQUEST);
            if (id === plan.id) throw new Error('The plan is still the same.');
          });
          const approval = desk.approve(REQUEST, plan);
          return desk.denied(approval, /409 .*has changed because/);
        });
      },
      () => tool.node(['plug'], node),
    );
  } finally {
    await bench.close();
  }
}
