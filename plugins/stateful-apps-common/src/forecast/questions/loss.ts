import { hasNoData } from '../consul/raftState';
import { keepsData } from '../replicaFacts';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { describeDataLoss, joinNames } from '../wording';

/** Ordinals of the replicas whose pods are on a node. @internal */
export function podsOn({ subject }: Simulation, node: string): number[] {
  return [...subject.identities.values()]
    .filter(({ pod, place }) => pod && place?.node === node)
    .map(({ ordinal }) => ordinal);
}

/**
 * The pods stop at the same time, and the StatefulSet recreates them.
 *
 * @internal
 */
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
    const why = `Unknown whether the data of ${view.name} survives the loss of its node.`;
    return !simulation.assume(keepsData(set, view, 'node'), why);
  });
  if (emptied.length === 0 || simulation.members?.loseData(emptied)) return [];
  simulation.marks.add('emptied');
  return isConsul
    ? ['All Consul data: keys, services, sessions and tokens.']
    : [describeDataLoss(emptied.map(each => simulation.nameOf(each)))];
}

/**
 * A node is lost permanently. Its pods are not replaced until an operator
 * confirms that.
 *
 * @internal
 */
export function simulateNodeLoss(simulation: Simulation, node: string): void {
  const ordinals = podsOn(simulation, node);
  if (ordinals.length === 0) return;
  simulation.closed.add(node);
  terminatePods(simulation, ordinals, 'lost');
  const names = joinNames(ordinals.map(ordinal => simulation.nameOf(ordinal)));
  for (const ordinal of ordinals) {
    simulation.waiting.set(ordinal, {
      reason: 'NodeLost',
      object: `Node/${node}`,
      sentence: `Kubernetes cannot confirm that ${simulation.nameOf(
        ordinal,
      )} has stopped on ${node}, so it creates no replacement. Delete the node if its host is permanently off.`,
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
  settle(simulation);
}
