import { isRemade } from '../facts/isRemade';
import { hasLeader, nobodyActs, othersHaveData, refuse } from './guards';
import { podToReplace } from './podToReplace';
import { serverToAsk } from './serverToAsk';
import { SmallCase } from './SmallCase';
import { SmallAnswer } from './SmallPlan';
import { awaitWhole, deleteClaim, giveWay, saveSnapshot } from './steps';

/** One server starts anew on an empty claim, and copies the data from the others. @internal */
export function refreshVolume(
  subject: SmallCase,
  ordinal: number,
): SmallAnswer {
  const pod = podToReplace(subject, ordinal);
  if ('guard' in pod) return pod;
  const { context, identities, servers } = subject;
  const volume = identities.get(ordinal)?.volumes.find(it => it.holdsData);
  const claim = context.claims.get(volume?.claim?.name ?? '');
  if (!claim) {
    return refuse(
      'Applies',
      `${pod.name} has no claim with data that is known. Restarting it is enough.`,
    );
  }
  const { source = '' } = volume ?? {};
  if (!isRemade(context.set, pod.name, { source, claimName: claim.name })) {
    return refuse(
      'Applies',
      `Claim ${claim.name} is named by the pod template: nobody makes it anew, and other servers may have their data on it, too.`,
    );
  }
  const asked = serverToAsk(subject);
  if ('guard' in asked) return asked;
  return {
    guards: [
      hasLeader(subject),
      othersHaveData(subject, ordinal),
      nobodyActs(subject),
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
      saveSnapshot(subject, asked),
      deleteClaim(
        claim,
        `Delete claim ${claim.name}. It stays as long as its pod uses it.`,
      ),
      ...giveWay(pod),
      awaitWhole(subject, {
        pod: servers.find(it => it.ordinal !== ordinal)?.name,
      }),
    ],
  };
}
