import { StatefulSetFacts } from '../../common';
import { loseServers } from '../consul/raftEvents';
import { keepsData } from '../replicaFacts';
import { terminatePods } from '../simulation/endPods';
import { hasOtherCopy, settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { describeDataLoss, joinNames, pluralizeVerb } from '../wording';
import { blockedByUnreadyPod } from './rollOut';

/** The PVCs that Kubernetes deletes when these replicas are removed. */
export function claimsDeletedByScaling(
  { name, claimRetention, claimTemplates }: StatefulSetFacts,
  ordinals: readonly number[],
): string[] {
  if (claimRetention.whenScaled !== 'Delete') return [];
  return ordinals.flatMap(ordinal =>
    claimTemplates.map(it => `${it.name}-${name}-${ordinal}`),
  );
}

/** Reports what happens to the data of removed replicas. */
function reportDataLoss(
  simulation: Simulation,
  ordinals: number[],
  replicas: number,
): void {
  const { set, isConsul } = simulation;
  const isCopied = isConsul
    ? replicas > 0 || simulation.subject.outside.some(it => it.isAlive)
    : hasOtherCopy(simulation, ordinals);
  const claims = claimsDeletedByScaling(set, [...ordinals].reverse());
  if (claims.length > 0) {
    const pvcs = `${pluralizeVerb(claims, 'PVC', 'PVCs')} ${claims.join(', ')}`;
    if (!isCopied) simulation.marks.add('emptied');
    simulation.addStep(
      {
        sentence: `Kubernetes deletes ${pvcs}, because persistentVolumeClaimRetentionPolicy.whenScaled is Delete.`,
        lost: [`The data on ${pvcs} is deleted.`],
      },
      ordinals,
    );
    return;
  }
  const gone = ordinals.filter(ordinal => {
    const view = simulation.identity(ordinal)!;

    const why = `Unknown whether the data of ${view.name} survives its pod.`;
    return !simulation.assume(keepsData(set, view, 'pod'), why);
  });
  const names = gone.map(ordinal => simulation.nameOf(ordinal));
  const lostEdits = simulation.lostEdits(ordinals);
  if (lostEdits.length > 0) {
    const sentence = 'The pages are deleted with their pods.';
    simulation.addStep({ sentence, lost: lostEdits }, ordinals);
  } else if (gone.length === 0) {
    if (
      !ordinals.some(it =>
        simulation
          .identity(it)
          ?.volumes.some(({ source }) => source === 'persistentVolumeClaim'),
      )
    )
      return;
    simulation.addStep(
      {
        sentence:
          'The PVCs and their data are kept, and are reused if you scale up again.',
      },
      ordinals,
    );
  } else if (!isCopied) {
    simulation.marks.add('emptied');
    simulation.addStep(
      {
        sentence: `${joinNames(names)} ${pluralizeVerb(names, 'has', 'have')} no persistent storage: the data is deleted with the ${pluralizeVerb(names, 'pod', 'pods')}.`,
        lost: [describeDataLoss(names)],
      },
      gone,
    );
  }
}

/** Replicas without a pod, such as those that a quota blocks, are no longer created. */
function dropMissingReplicas(simulation: Simulation, ordinals: number[]): void {
  if (ordinals.length === 0) return;
  const names = ordinals.map(ordinal => simulation.nameOf(ordinal));
  simulation.raft &&= loseServers(simulation.raft, ordinals);
  simulation.addStep(
    {
      sentence: `${joinNames(names)} ${pluralizeVerb(names, 'has no pod, and is', 'have no pods, and are')} no longer created.`,
    },
    ordinals,
  );
}

/** Pods with the highest ordinals are removed, one after the other unless the policy is `Parallel`. */
function simulateScaleDown(simulation: Simulation, replicas: number): void {
  const { set } = simulation;
  const end = set.startOrdinal + replicas;
  const beyond = [...simulation.subject.identities.values()]
    .filter(({ ordinal }) => ordinal >= end)
    .sort((a, b) => b.ordinal - a.ordinal);
  dropMissingReplicas(
    simulation,
    beyond.flatMap(({ ordinal, pod }) => (pod ? [] : [ordinal])),
  );
  const removed = beyond.flatMap(({ ordinal, pod }) => (pod ? [ordinal] : []));
  if (removed.length === 0) {
    if (beyond.length > 0) settle(simulation);
    return;
  }
  const blocker = blockedByUnreadyPod(simulation, replicas);
  if (blocker) {
    simulation.marks.add('held');
    simulation.addStep(
      {
        sentence: 'Kubernetes does not remove any pod yet.',
        blockers: [blocker],
      },
      removed,
    );
    return;
  }
  const isOrdered = set.podManagementPolicy === 'OrderedReady';
  const turns =
    isOrdered && simulation.isConsul ? removed.map(each => [each]) : [removed];
  for (const ordinals of turns) terminatePods(simulation, ordinals, 'deleted');
  reportDataLoss(simulation, removed, replicas);
  startPods(simulation, []);
  settle(simulation);
}

/** Scales the StatefulSet up or down. */
export function simulateScale(simulation: Simulation, replicas: number): void {
  const { startOrdinal } = simulation.set;
  simulation.replicas = replicas;
  simulateScaleDown(simulation, replicas);
  const added = Array.from(
    { length: replicas },
    (_, i) => startOrdinal + i,
  ).filter(ordinal => simulation.identity(ordinal)?.role !== 'replica');
  if (added.length === 0) return;
  startPods(simulation, added);
  settle(simulation);
}
