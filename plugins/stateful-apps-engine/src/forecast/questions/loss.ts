import { dataVolumesOf, hasUnlocatedData } from '../../common';
import { pinnedNodes } from '../../status/nodeAffinity';
import { assessPatroni } from '../../status/replication/patroni';
import { claimSurvival } from '../../status/volumes/survival';
import { hasNoData } from '../consul/raftState';
import { describeDataDoubt, keepsData } from '../replicaFacts';
import { terminatePods } from '../simulation/endPods';
import { hasOtherCopy, settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { describeDataLoss, joinNames } from '../wording';

/** Ordinals of the replicas whose pods are on a node. */
export function podsOn({ subject }: Simulation, node: string): number[] {
  return [...subject.identities.values()]
    .filter(({ pod, place }) => pod && place?.node === node)
    .map(({ ordinal }) => ordinal);
}

/** The pods stop at the same time, and the StatefulSet recreates them. */
export function simulatePodLoss(
  simulation: Simulation,
  ordinals: readonly number[],
  how: 'lost' | 'deleted',
): void {
  const there = [...new Set(ordinals)]
    .filter(ordinal => simulation.identity(ordinal)?.pod)
    .sort((a, b) => a - b);
  if (there.length === 0) return;
  terminatePods(simulation, there, how);
  startPods(
    simulation,
    there.filter(ordinal => simulation.identity(ordinal)?.role === 'replica'),
  );
  settle(simulation);
}

/**
 * The data lost with a node. For Consul, only data that no other server has.
 */
function lostWithNode(
  simulation: Simulation,
  ordinals: readonly number[],
): string[] {
  const { raft, isConsul, set } = simulation;
  if (isConsul && (!raft || !hasNoData(raft))) return [];
  const emptied = ordinals.filter(ordinal => {
    const view = simulation.identity(ordinal)!;
    const why = hasUnlocatedData(view)
      ? describeDataDoubt(view)
      : `Unknown whether the data of ${view.name} survives the loss of its node.`;
    return !simulation.assume(keepsData(set, view, 'node'), why);
  });
  if (emptied.length === 0 || hasOtherCopy(simulation, emptied)) return [];
  simulation.marks.add('emptied');
  return isConsul
    ? ['All Consul data: keys, services, sessions and tokens.']
    : [describeDataLoss(emptied.map(each => simulation.nameOf(each)))];
}

/**
 * Loses the local volumes of replicas that have no pod on any node, as after a
 * drain or at zero replicas.
 *
 * @returns the statement of the loss, if there is one.
 */
export function loseIdleVolumes(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
): string | undefined {
  const { context, view, members } = simulation.subject;
  const idle = view.identities.filter(it => !it.pod || !it.place?.node);
  const claims = context.inputs.claims
    .filter(claim => {
      const volume = context.persistentVolumes.get(claim.volumeName ?? '');
      return (
        (view.set.replicas === 0 ||
          idle.some(it => claim.name.endsWith(`-${it.name}`))) &&
        volume &&
        claimSurvival(context, claim).survival === 'dies-with-node' &&
        pinnedNodes(context, volume)?.every(it => nodes.has(it))
      );
    })
    .map(({ name }) => name);
  if (claims.length === 0) return undefined;

  const isReplicated = simulation.isConsul || members || assessPatroni(context);
  const sentence = `The data on PVC ${joinNames(claims)} is lost with its node.`;
  if (!isReplicated || simulation.ready.length === 0)
    simulation.marks.add('emptied');
  const owners = idle.filter(({ name }) =>
    claims.some(it => it.endsWith(`-${name}`)),
  );
  const blockers = owners.map(({ name, ordinal }) => {
    const blocker = {
      reason: 'PinnedVolume' as const,
      object: `Pod/${name}`,
      sentence: `${name} stays Pending until its PVC is deleted.`,
    };
    simulation.waiting.set(ordinal, blocker);
    return blocker;
  });
  simulation.addStep(
    { sentence, lost: [sentence], blockers },
    owners.map(it => it.ordinal),
  );
  return sentence;
}

/**
 * Loses the volumes whose only replica may be on these nodes, although their
 * pods run elsewhere or not at all.
 *
 * @returns the statement of the loss, if there is one.
 */
export function loseUnlocatedVolumes(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
): string | undefined {
  const survives = simulation.diskLoss === 'all-nodes' ? 'no' : 'unknown';
  const owners = simulation.subject.view.identities.filter(
    it =>
      (it.place?.node
        ? hasUnlocatedData(it)
        : dataVolumesOf(it).some(volume => volume.singleCopy)) &&
      !nodes.has(it.place?.node ?? '') &&
      !simulation.assume(survives, describeDataDoubt(it)),
  );
  if (owners.length === 0) return undefined;
  const ordinals = owners.map(it => it.ordinal);
  const sentence = `The data of ${joinNames(owners.map(it => it.name))} is lost with the node that has the volume's only replica.`;
  simulation.marks.add('emptied');
  simulation.addStep({ sentence, lost: [sentence] }, ordinals);
  return sentence;
}

/**
 * A node is lost permanently. Its pods are not replaced until an operator
 * confirms that.
 */
export function simulateNodeLoss(simulation: Simulation, node: string): void {
  loseIdleVolumes(simulation, new Set([node]));
  loseUnlocatedVolumes(simulation, new Set([node]));
  const ordinals = podsOn(simulation, node);
  if (ordinals.length === 0) return;
  simulation.closed.add(node);
  terminatePods(simulation, ordinals, 'lost');
  const names = joinNames(ordinals.map(ordinal => simulation.nameOf(ordinal)));
  for (const ordinal of ordinals) {
    simulation.waiting.set(ordinal, {
      reason: 'NodeLost',
      object: `Node/${node}`,
      sentence: `Kubernetes cannot confirm that ${simulation.nameOf(ordinal)} has stopped on ${node}, so it creates no replacement. Delete the node if its host is permanently off.`,
    });
  }
  simulation.addStep(
    {
      sentence: `Kubernetes marks ${node} NotReady and deletes its pods a few minutes later. It does not recreate ${names}.`,
      lost: lostWithNode(simulation, ordinals),
      blockers: ordinals.flatMap(each => simulation.waiting.get(each) ?? []),
    },
    ordinals,
  );
  startPods(simulation, []);
  settle(simulation);
}
