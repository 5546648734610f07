import { hasNoData } from '../consul/raftState';
import { keepsData } from '../replicaFacts';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { describeDataLoss, joinNames } from '../wording';

/** Ordinals of the identities whose pods are on a node. @internal */
export function podsOn({ subject }: Simulation, node: string): number[] {
  return [...subject.identities.values()]
    .filter(({ pod, place }) => pod && place?.node === node)
    .map(({ ordinal }) => ordinal);
}

/** Pods of these identities end together, and the StatefulSet makes others. @internal */
export function simulatePodLoss(
  course: Simulation,
  ordinals: readonly number[],
  how: 'lost' | 'deleted',
): void {
  const there = [...new Set(ordinals)]
    .filter(ordinal => course.identity(ordinal)?.pod)
    .sort((a, b) => a - b);
  if (there.length === 0) return;
  terminatePods(course, there, how);
  startPods(
    course,
    there.filter(ordinal => course.identity(ordinal)?.role === 'replica'),
  );
  settle(course);
}

/** What would be gone with the machine: for Consul only what no other server has. */
function lostWithNode(
  course: Simulation,
  ordinals: readonly number[],
): string[] {
  const { raft, isConsul, set } = course;
  if (isConsul && (!raft || !hasNoData(raft))) return [];
  const emptied = ordinals.filter(ordinal => {
    const view = course.identity(ordinal)!;
    const why = `It is not known whether the data of ${view.name} outlive its node.`;
    return !course.assume(keepsData(set, view, 'node'), why);
  });
  if (emptied.length === 0) return [];
  course.marks.add('emptied');
  return isConsul
    ? ['All that Consul held: keys, services, sessions, tokens.']
    : [describeDataLoss(emptied.map(each => course.nameOf(each)))];
}

/** A machine is gone for good. Its pods are not replaced before somebody says so. @internal */
export function simulateNodeLoss(course: Simulation, node: string): void {
  const ordinals = podsOn(course, node);
  if (ordinals.length === 0) return;
  course.closed.add(node);
  terminatePods(course, ordinals, 'lost');
  const names = joinNames(ordinals.map(ordinal => course.nameOf(ordinal)));
  for (const ordinal of ordinals) {
    course.waiting.set(ordinal, {
      reason: 'NodeLost',
      object: `Node/${node}`,
      sentence: `Nobody knows whether ${course.nameOf(
        ordinal,
      )} still runs on ${node}, so that no other pod is made. Delete the node if the machine is off for good.`,
    });
  }
  course.addStep(
    {
      sentence: `Kubernetes calls ${node} not ready, and some minutes later deletes its pods. It makes no others for ${names}.`,
      lost: lostWithNode(course, ordinals),
      blockers: ordinals.flatMap(each => course.waiting.get(each) ?? []),
    },
    ordinals,
  );
  settle(course);
}
