import {
  FailureMode,
  listNames,
  patchSpecCommand,
  StatefulSetFacts,
  Verdict,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isAvailable, isReady } from '../identityState';

/*
 * Which pods the StatefulSet controller may replace, and with which template.
 * The cluster's version is unknown, so these rules are the worst of all supported ones.
 */

/** Whether a replica's next pod gets the newest template. Only a partition prevents that. */
export function getsNewestTemplate(
  { updateStrategy, startOrdinal, partition }: StatefulSetFacts,
  ordinal: number,
): boolean {
  return updateStrategy === 'OnDelete' || ordinal >= startOrdinal + partition;
}

/** The command that sets the partition, which pauses or resumes a rollout. */
export function partitionCommand(
  set: StatefulSetFacts,
  partition: number,
): string {
  return patchSpecCommand(set, {
    updateStrategy: { rollingUpdate: { partition } },
  });
}

/**
 * The replicas whose next pods get another template than they have.
 *
 * @param isChanging - Whether the template is about to change, which outdates every pod.
 */
export function awaitingUpdate(
  { set, slots }: AssessContext,
  isChanging = false,
): IdentitySlot[] {
  const { updateRevision } = set.status;
  return slots.filter(
    ({ role, pod, ordinal }) =>
      role === 'replica' &&
      pod &&
      (isChanging || pod.revision !== (updateRevision ?? pod.revision)) &&
      getsNewestTemplate(set, ordinal),
  );
}

/** Whether a rollout deletes each outdated pod that is not available, whatever `maxUnavailable` is (kubernetes#137666). */
export function replacesUnavailable(set: StatefulSetFacts): boolean {
  return (
    set.podManagementPolicy === 'Parallel' && set.updateStrategy !== 'OnDelete'
  );
}

/** The sentence for {@link replacesUnavailable}. */
export const UNREADY_IS_REPLACED =
  'From Kubernetes 1.37, any outdated pod that turns unready is replaced at once.';

/** The pods that a change of the template would delete at once. Empty unless there are several. */
export function replacedTogether(context: AssessContext): IdentitySlot[] {
  if (!replacesUnavailable(context.set)) return [];
  const slots = awaitingUpdate(context, true).filter(
    ({ pod }) => !isAvailable(context, pod!),
  );
  return slots.length > 1 ? slots : [];
}

/** Says that a rollout deletes these pods of {@link replacedTogether} at once, and why. */
export function describeReplacedTogether(
  { minReadySeconds }: StatefulSetFacts,
  slots: readonly IdentitySlot[],
): string {
  const ready = slots.filter(({ pod }) => isReady(pod!)).length;
  const causes = [
    ready < slots.length && 'are not ready',
    ready > 0 &&
      `have been ready for less than ${minReadySeconds} s (minReadySeconds)`,
  ];
  return `From Kubernetes 1.37, ${listNames(slots.map(it => it.name))} are deleted at once, because they ${causes.filter(Boolean).join(' or ')}.`;
}

/** Whether a ready pod shows that the newest template can work. */
export function isTemplateProven({ set, slots }: AssessContext): boolean {
  return slots.some(
    ({ pod }) =>
      pod && pod.revision === set.status.updateRevision && isReady(pod),
  );
}

/** Faults of a node or of a replica's own PVC, whatever their reason. */
const OUTSIDE_TEMPLATE: readonly FailureMode[] = [
  'NodeLost',
  'TerminatingStuck',
  'VolumeTerminating',
  'VolumeFull',
  'VolumeResizeFailed',
  'VolumeResizePending',
];

/**
 * Whether a replica holds up a rollout with a fault that the newest template may
 * cause. Any fault counts, unless it is known to be elsewhere or a ready pod has the template.
 */
export function failsWithNewestTemplate(
  context: AssessContext,
  { pod, ordinal }: IdentitySlot,
  verdict: Pick<Verdict, 'state' | 'reason'> & {
    mode: FailureMode;
    isOutsideTemplate?: boolean;
  },
): boolean {
  const { set } = context;
  const { currentRevision, updateRevision } = set.status;
  const isUpdated = pod
    ? pod.revision === updateRevision && !isReady(pod)
    : verdict.reason === 'FailedCreate' && getsNewestTemplate(set, ordinal);
  if (verdict.mode === 'RolloutStuck') return isUpdated;
  // With `OnDelete`, the two revisions can differ indefinitely.
  const isRollingOut =
    awaitingUpdate(context).length > 0 ||
    (set.updateStrategy !== 'OnDelete' && currentRevision !== updateRevision);
  return (
    isUpdated &&
    isRollingOut &&
    verdict.state === 'needs-person' &&
    !verdict.isOutsideTemplate &&
    !OUTSIDE_TEMPLATE.includes(verdict.mode) &&
    !isTemplateProven(context)
  );
}

/** Says how to lower a partition that holds every pod. Empty for any other. A source may have set it, so no operation does that. */
export function describeFullPartition(set: StatefulSetFacts): string {
  return set.partition >= Math.max(set.replicas, 1)
    ? `Partition ${set.partition} holds every pod, so no deployment replaces one. Once the template works, lower it in the source that sets it, or run “${partitionCommand(set, 0)}”.`
    : '';
}

/** What a stuck rollout can still do to the pods that it has not reached. `undefined` if there are none. */
export function describeRolloutDanger(
  context: AssessContext,
): string | undefined {
  if (awaitingUpdate(context).length === 0) return undefined;
  const danger =
    'While the rollout is stuck, any pod that is deleted or evicted gets the new template too.';
  return replacesUnavailable(context.set)
    ? `${danger} ${UNREADY_IS_REPLACED}`
    : danger;
}
