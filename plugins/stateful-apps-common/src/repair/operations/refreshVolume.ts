import { isClaimRecreated } from '../consul/facts/serverState';
import { hasLeaderGuard, noOtherActorGuard } from './guards';
import { failedGuard, OperationCase, OperationResult } from './OperationCase';
import { othersHaveDataGuard } from './othersHaveDataGuard';
import {
  awaitHealthyStep,
  deleteClaimStep,
  replaceClaimPodSteps,
  saveSnapshotStep,
} from './steps';
import { pickServer, podToReplace } from './targets';

/** One server starts anew on an empty claim, and copies the data from the others. @internal */
export function planRefreshVolume(
  subject: OperationCase,
  ordinal: number,
): OperationResult {
  const pod = podToReplace(subject, ordinal);
  if ('guard' in pod) return pod;
  const { context, identities, servers } = subject;
  const volume = identities.get(ordinal)?.volumes.find(it => it.holdsData);
  const claim = context.claims.get(volume?.claim?.name ?? '');
  if (!claim) {
    return failedGuard(
      'Applies',
      `${pod.name} has no claim with data that is known. Restarting it is enough.`,
    );
  }
  const { source = '' } = volume ?? {};
  if (
    !isClaimRecreated(context.set, pod.name, { source, claimName: claim.name })
  ) {
    return failedGuard(
      'Applies',
      `Claim ${claim.name} is named by the pod template: nobody makes it anew, and other servers may have their data on it, too.`,
    );
  }
  const asked = pickServer(subject);
  if ('guard' in asked) return asked;
  return {
    guards: [
      hasLeaderGuard(subject),
      othersHaveDataGuard(subject, ordinal),
      noOtherActorGuard(subject),
    ],
    why: `${pod.name} starts anew on an empty volume, and copies the data from the others.`,
    loss: {
      sentence: `What is on claim ${claim.name} is deleted; the other servers have all of it.`,
      atLeast: 0,
      replicas: [pod.name],
      hasOtherCopy: true,
    },
    untouched: ['the StatefulSet', 'all other pods and their claims'],
    steps: () => [
      saveSnapshotStep(subject, asked),
      deleteClaimStep(
        claim,
        `Delete claim ${claim.name}. It stays as long as its pod uses it.`,
      ),
      ...replaceClaimPodSteps(pod),
      awaitHealthyStep(subject, {
        pod: servers.find(it => it.ordinal !== ordinal)?.name,
      }),
    ],
  };
}
