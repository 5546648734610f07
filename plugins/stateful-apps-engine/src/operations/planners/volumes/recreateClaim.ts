import {
  identityAt,
  isLive,
  unknownReason,
} from '../../../status/contextQueries';
import { mayBeMisbound } from '../../../status/volumes/survival';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { isClaimRecreated } from '../../facts/serverState';
import {
  hasLeaderGuard,
  noOtherActorGuard,
} from '../../judge/prechecks/commonGuards';
import { planClaimSizes } from '../shared/claimSizes';
import {
  awaitHealthyStep,
  deleteClaimStep,
  replaceClaimPodSteps,
} from '../shared/steps';
import { podToReplace } from '../shared/targets';
import { volumeIsGoneGuard } from './volumeIsGoneGuard';

/**
 * Recreates a PVC that is missing or lost its volume. An unscheduled pod starts
 * on the new PVC; a scheduled pod is replaced.
 */
function planRecreateClaim(
  subject: OperationCase,
  ordinal: number,
): OperationResult {
  const pod = podToReplace(subject, ordinal);
  if ('guard' in pod) return pod;
  const { context, view } = subject;
  if (!isLive(context, 'persistentvolumeclaims')) {
    const why = unknownReason(context, 'persistentvolumeclaims');
    return failedGuard('Applies', `The state of the PVCs is unknown: ${why}.`, {
      outcome: 'unknown',
    });
  }
  const broken = pod.volumes.flatMap(({ source, claimName }) => {
    const claim = context.claims.get(claimName ?? '');
    return claimName && (!claim || claim.phase === 'Lost')
      ? [{ source, claimName, claim }]
      : [];
  });
  const first =
    broken.find(volume => isClaimRecreated(context.set, pod.name, volume)) ??
    broken[0];
  if (!first) {
    return failedGuard('Applies', `No PVC of ${pod.name} is missing or lost.`);
  }
  const { claimName, claim } = first;
  if (!isClaimRecreated(context.set, pod.name, first)) {
    return failedGuard(
      'Applies',
      `The pod template names PVC ${claimName} directly, so Kubernetes does not recreate it. Create a PVC with this name yourself.`,
    );
  }
  const isConsul = view.kind === 'consul';
  const gone = isConsul
    ? `The data on PVC ${claimName} is already gone. The other servers have a copy.`
    : `The data on PVC ${claimName} is already gone, and can be restored only from a backup.`;
  const sizes = planClaimSizes(
    subject,
    [identityAt(context, ordinal)],
    claimName,
  );
  return {
    notes: sizes.notes,
    guards: [
      // An empty server can get the data only from a leader.
      ...(isConsul ? [hasLeaderGuard(subject)] : []),
      volumeIsGoneGuard(subject, pod, claimName),
      noOtherActorGuard(subject),
      ...sizes.guards,
      ...(claim || pod.nodeName
        ? []
        : [
            failedGuard(
              'Applies',
              `PVC ${claimName} is recreated automatically, because ${pod.name} is not scheduled yet.`,
            ),
          ]),
    ],
    why: pod.nodeName
      ? `Kubernetes recreates PVC ${claimName} only when pod ${pod.name} is recreated.`
      : `Kubernetes recreates PVC ${claimName} once it is deleted, and ${pod.name} starts on it.`,
    loss: {
      sentence:
        claim && mayBeMisbound(context, claim)
          ? `PVC ${claimName} starts empty. Its data may remain on PersistentVolume ${claim.volumeName}, which is not changed.`
          : gone,
      claims: [claimName],
      atLeast: 0,
      replicas: [pod.name],
      hasOtherCopy: isConsul,
    },
    untouched: ['the StatefulSet', 'all other pods and their PVCs'],
    steps: () => [
      ...(claim
        ? [
            deleteClaimStep(
              claim,
              `Delete PVC ${claimName}, which has no volume.`,
            ),
          ]
        : []),
      ...replaceClaimPodSteps(
        pod,
        `Delete pod ${pod.name}, so that it is recreated with an empty PVC.`,
      ),
      ...sizes.steps,
      awaitHealthyStep(subject, {
        pod: subject.servers.find(it => it.ordinal !== ordinal)?.name,
      }),
    ],
  };
}

export const recreateClaimPlanner = definePlanner('recreate-claim', {
  needs: [],
  activity: 'Recreating a PVC',
  plan: (subject, { ordinal }) => planRecreateClaim(subject, ordinal),
  result: ({ ref }, { ordinal }) =>
    `Recreated the lost PVC of ${ref.name}-${ordinal}, empty.`,
});
