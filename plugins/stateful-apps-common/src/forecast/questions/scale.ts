import { StatefulSetFacts } from '../../model';
import { keepsData } from '../replicaFacts';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { describeDataLoss, joinNames, pluralizeVerb } from '../wording';
import { blockedByUnreadyPod } from './rollOut';

/** The PVCs that Kubernetes deletes when these replicas are removed. @internal */
export function claimsDeletedByScaling(
  { name, claimRetention, claimTemplates }: StatefulSetFacts,
  ordinals: readonly number[],
): string[] {
  if (claimRetention.whenScaled !== 'Delete') return [];
  return ordinals.flatMap(ordinal =>
    claimTemplates.map(it => `${it.name}-${name}-${ordinal}`),
  );
}

/** What becomes of the data of pods that are not made again. */
function reportDataLoss(
  course: Simulation,
  ordinals: number[],
  replicas: number,
): void {
  const { set, isConsul } = course;
  const hasOtherCopy =
    isConsul && (replicas > 0 || course.subject.outside.some(it => it.isAlive));
  const claims = claimsDeletedByScaling(set, [...ordinals].reverse());
  if (claims.length > 0) {
    const pvcs = `${pluralizeVerb(claims, 'PVC', 'PVCs')} ${claims.join(', ')}`;
    if (!hasOtherCopy) course.marks.add('emptied');
    course.addStep(
      {
        sentence: `Kubernetes deletes ${pvcs}, because persistentVolumeClaimRetentionPolicy.whenScaled is Delete.`,
        lost: [`The data on ${pvcs} is deleted.`],
      },
      ordinals,
    );
    return;
  }
  const gone = ordinals.filter(ordinal => {
    const view = course.identity(ordinal)!;

    const why = `It is not known whether the data of ${view.name} outlive its pod.`;
    return !course.assume(keepsData(set, view, 'pod'), why);
  });
  const names = gone.map(ordinal => course.nameOf(ordinal));
  if (gone.length === 0) {
    course.addStep(
      {
        sentence:
          'Their claims stay, with what is on them, and are used again when there are as many replicas again.',
      },
      ordinals,
    );
  } else if (!hasOtherCopy) {
    course.marks.add('emptied');
    course.addStep(
      {
        sentence: `${joinNames(names)} ${pluralizeVerb(
          names,
          'keeps',
          'keep',
        )} nothing: what was on disk goes with the ${pluralizeVerb(
          names,
          'pod',
          'pods',
        )}.`,
        lost: [describeDataLoss(names)],
      },
      gone,
    );
  }
}

/** Pods with the highest ordinals are removed, one after the other unless the policy is `Parallel`. @internal */
function simulateScaleDown(course: Simulation, replicas: number): void {
  const { set } = course;
  const end = set.startOrdinal + replicas;
  const removed = [...course.subject.identities.values()]
    .filter(({ ordinal, pod }) => pod && ordinal >= end)
    .map(({ ordinal }) => ordinal)
    .sort((a, b) => b - a);
  if (removed.length === 0) return;
  const blocker = blockedByUnreadyPod(course, replicas);
  if (blocker) {
    course.marks.add('held');
    course.addStep(
      { sentence: 'Kubernetes removes no pod yet.', blockers: [blocker] },
      removed,
    );
    return;
  }
  const isOrdered = set.podManagementPolicy === 'OrderedReady';
  const turns =
    isOrdered && course.isConsul ? removed.map(each => [each]) : [removed];
  for (const ordinals of turns) terminatePods(course, ordinals, 'deleted');
  reportDataLoss(course, removed, replicas);
  settle(course);
}

/** Another number of replicas. @internal */
export function simulateScale(course: Simulation, replicas: number): void {
  const { startOrdinal } = course.set;
  course.replicas = replicas;
  simulateScaleDown(course, replicas);
  const added = Array.from(
    { length: replicas },
    (_, i) => startOrdinal + i,
  ).filter(ordinal => course.identity(ordinal)?.role !== 'replica');
  if (added.length === 0) return;
  startPods(course, added);
  settle(course);
}
