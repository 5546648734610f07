import { identityAt } from '../../../status/contextQueries';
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
  saveSnapshotStep,
} from '../shared/steps';
import { pickServer, podToReplace } from '../shared/targets';

/**
 * Deletes one server's PVC, so that the server restarts empty and resyncs from
 * the others.
 */
function planRefreshVolume(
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
      `${pod.name} has no known PVC with data. Restart the pod instead.`,
    );
  }
  const { source = '' } = volume ?? {};
  if (
    !isClaimRecreated(context.set, pod.name, { source, claimName: claim.name })
  ) {
    return failedGuard(
      'Applies',
      `The pod template names PVC ${claim.name} directly. Kubernetes does not recreate it, and it may also hold the data of other servers.`,
    );
  }
  const server = pickServer(subject);
  if ('guard' in server) return server;
  const sizes = planClaimSizes(
    subject,
    [identityAt(context, ordinal)],
    claim.name,
  );
  return {
    guards: [
      hasLeaderGuard(subject),
      noOtherActorGuard(subject),
      ...sizes.guards,
    ],
    notes: sizes.notes,
    why: `${pod.name} restarts on an empty volume and resyncs from the other servers.`,
    loss: {
      sentence: `All data on PVC ${claim.name} is deleted. The other servers have a full copy.`,
      claims: [claim.name],
      atLeast: 0,
      replicas: [pod.name],
      hasOtherCopy: true,
    },
    untouched: ['the StatefulSet', 'all other pods and their PVCs'],
    steps: () => [
      saveSnapshotStep(subject, server),
      deleteClaimStep(
        claim,
        `Delete PVC ${claim.name} and its data. The PVC remains until its pod is deleted.`,
      ),
      ...replaceClaimPodSteps(pod),
      ...sizes.steps,
      awaitHealthyStep(subject, {
        pod: servers.find(it => it.ordinal !== ordinal)?.name,
      }),
    ],
  };
}

export const refreshVolumePlanner = definePlanner('refresh-volume', {
  needs: [],
  activity: 'Resyncing a server',
  plan: (subject, { ordinal }) => planRefreshVolume(subject, ordinal),
  result: ({ ref }, { ordinal }) =>
    `Deleted the data of ${ref.name}-${ordinal}, and resynced it from the other servers.`,
});
