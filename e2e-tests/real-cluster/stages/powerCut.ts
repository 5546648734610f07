import { AppUnderTest, serversOf } from '../AppUnderTest';
import { disturb } from '../cluster/disturb';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { failuresOf, namespaceOf, refOf, Run } from '../Run';
import { placeLeader } from '../scenarios/placeLeader';
import { eventually } from '../settle';
import { readConsul } from '../truth/readConsul';
import { calledHealthy } from './calledHealthy';
import { consulWhole, makeWhole } from './consulWhole';
import { repairByPlugin } from './repairByPlugin';
import { writeKept } from './writeKept';

const SECOND = 1000;

/**
 * Two of three hosts lose power, including the leader's. Unlike force-deleted
 * servers, these do not leave the cluster. An operator confirms that the hosts
 * are permanently off and gives up their data. After the quorum is repaired,
 * the hosts return anyway.
 *
 * @param app - its servers have PVCs, and may share the surviving node.
 * @param other - its servers are on all nodes, and only wait for the hosts to
 * return.
 */
export async function powerCut(
  run: Run,
  app: AppUnderTest,
  other: AppUnderTest,
): Promise<void> {
  const namespace = namespaceOf(run, app);
  const ref = refOf(run, app);
  const servers = serversOf(app);
  const [survivor, ...lost] = servers;
  const inNamespace = ['--namespace', namespace];
  const raft = async () => {
    const { peers } = await readConsul(run.kubectl, namespace, servers);
    return peers.map(({ nodeId }) => nodeId).sort();
  };
  await run.report.check(
    `${app.title}, two of three nodes without power: repaired, and raft stays as it is when they are back`,
    async () => {
      const tool = failuresOf(run);
      for (const each of [app, other]) await makeWhole(run, each);
      const pods = await run.kubectl.get([
        ...inNamespace,
        'pods',
        '--selector=app=consul',
      ]);
      const [stays, ...nodes] = pods.map(({ spec }) => spec.nodeName as string);
      if (new Set([stays, ...nodes]).size < servers.length) {
        throw new Error('Some of its servers share a node already.');
      }
      await placeLeader(
        run,
        namespace,
        ({ metadata }) => metadata.name !== survivor,
      );
      const isKept = await writeKept(run, namespace, [survivor]);
      const nodesReady = (status: 'True' | 'Unknown') =>
        run.kubectl.run([
          ...['wait', `--for=condition=Ready=${status}`, '--timeout=50s'],
          ...nodes.map(node => `node/${node}`),
        ]);
      const { repaired, left } = await disturb(
        async () => {
          for (const node of nodes) await tool.node(['stop', '--hard'], node);
          // Otherwise a new pod may be scheduled to the node whose loss is
          // detected last.
          await nodesReady('Unknown');
          await run.kubectl.run([
            ...inNamespace,
            ...['delete', 'persistentvolumeclaim', '--wait=false'],
            ...lost.map(pod => `data-${pod}`),
          ]);
          const desk = new RepairApiDriver(run, ref);
          // The StatefulSet recreates them in this order.
          for (const pod of lost) {
            await release(run, desk, servers.indexOf(pod));
          }
          await desk.planned({ repair: 'quorum' });
          return {
            repaired: await repairByPlugin(run, ref),
            left: await raft(),
          };
        },
        async () => {
          for (const node of nodes) await tool.node(['start'], node);
          await nodesReady('True');
        },
      );
      await consulWhole(run, other);
      await consulWhole(run, app);
      const now = await raft();
      if (now.join() !== left.join()) {
        throw new Error(`Raft had ${left.join()}, and has ${now.join()}.`);
      }
      await isKept(servers);
      await calledHealthy(run.api, ref, 60 * SECOND);
      const { seconds, said } = repaired;
      return `clients write again after ${seconds.toFixed(1)} s; ${said}`;
    },
  );
}

/**
 * Confirms with the plan's command that a pod's host is off, and force-deletes
 * the pod.
 */
async function release(
  run: Run,
  desk: RepairApiDriver,
  ordinal: number,
): Promise<void> {
  const request = { repair: 'release-pod', ordinal } as const;
  await eventually(
    120 * SECOND,
    async () => {
      const { refusedBy, guards } = await desk.plan(request);
      const against = guards.find(({ guard }) => guard === refusedBy);
      if (!against) return;
      if (refusedBy === 'GoneForGood' && against.command) {
        await run.kubectl.script(against.command);
      }
      throw new Error(against.sentence);
    },
    SECOND,
  );
  await desk.done(await desk.begin(request));
}
