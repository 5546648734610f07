import {
  ClaimFacts,
  GuardResult,
  listNames,
  shellCommand,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { terminatingClaimsOf } from '../../../status/losses/deletionCost';
import { pinnedNodes } from '../../../status/nodeAffinity';
import { identityVolumes } from '../../../status/volumes/dataLocation';
import { Finding, JudgedApp, Round } from '../Round';

function refuse(
  { name, namespace, phase, deletionTimestamp }: ClaimFacts,
  sentence: string,
): GuardResult {
  const object = `PersistentVolumeClaim/${name}`;
  return {
    guard: 'DataKept',
    outcome: 'fail',
    sentence,
    evidence: [
      deletionTimestamp
        ? evidence(object, 'metadata.deletionTimestamp', deletionTimestamp)
        : evidence(object, 'status.phase', phase),
    ],
    command: shellCommand`kubectl -n ${namespace} get pvc ${name}`,
  };
}

/** A volume that is not on the lost host still has its data, and the pod is all that protects its PVC. */
function volumeOfLostHost(
  context: AssessContext,
  { stopped }: Round,
): GuardResult | undefined {
  const hosts = stopped.map(({ pod }) => pod?.nodeName);
  for (const claim of stopped.flatMap(it => terminatingClaimsOf(context, it))) {
    const { volumeName = '' } = claim;
    const volume = context.persistentVolumes.get(volumeName);
    const isOnHost =
      volume &&
      pinnedNodes(context, volume)?.every(node => hosts.includes(node));
    if (volume?.reclaimPolicy === 'Retain' || isOnHost) continue;
    // If the policy cannot be read, no change would pass this check. The plan states the loss.
    if (!volume) continue;
    const retain = '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}';
    return {
      ...refuse(
        claim,
        `Force-deleting the pod would destroy the data on PVC ${claim.name}, which is Terminating. Set the reclaim policy of PersistentVolume ${volume.name} to Retain first.`,
      ),
      command: shellCommand`kubectl patch pv ${volume.name} -p ${retain}`,
    };
  }
  return undefined;
}

/** A Terminating PVC is deleted with its last pod, although no step names it. */
function terminatingClaim(
  context: AssessContext,
  round: Round,
): GuardResult | undefined {
  if (round.isForced) return volumeOfLostHost(context, round);
  const intended = [
    ...round.deletedClaims,
    ...round.releasedClaims,
    ...round.keptClaims,
  ];
  const found = round.stopped.flatMap(slot =>
    terminatingClaimsOf(context, slot)
      .filter(({ name }) => slot.pod && !intended.includes(name))
      .map(claim => ({ claim, pod: slot.name })),
  );
  if (found.length === 0) return undefined;
  const claims = listNames([...new Set(found.map(({ claim }) => claim.name))]);
  const pods = listNames([...new Set(found.map(({ pod }) => pod))]);
  const resync =
    context.set.app.kind === 'consul'
      ? ', or resync the server from its menu'
      : '';
  return refuse(
    found[0].claim,
    `Stopping ${pods} would lose the data on PVC ${claims}, which is Terminating and exists only as long as its pod. Rescue the data first${resync}.`,
  );
}

/** Only Consul is known to replicate its data, which `OthersHaveData` checks. */
function onlyCopy(
  context: AssessContext,
  { deletedClaims }: Round,
): GuardResult | undefined {
  if (context.set.app.kind === 'consul') return undefined;
  for (const slot of context.slots) {
    for (const { claimName = '' } of identityVolumes(context, slot).volumes) {
      const claim = context.claims.get(claimName);
      if (claim?.phase !== 'Bound' || !deletedClaims.includes(claimName)) {
        continue;
      }
      return refuse(
        claim,
        `PVC ${claimName} may have the only copy of the data of ${slot.name}. If you no longer need the replica, scale down first.`,
      );
    }
  }
  return undefined;
}

/** Checks that no PVC is lost that a replica depends on. */
export function checkDataKept(
  { context }: JudgedApp,
  rounds: readonly Round[],
): Finding {
  const guard = rounds
    .map(round => terminatingClaim(context, round) ?? onlyCopy(context, round))
    .find(Boolean);
  if (guard) return { guard };
  const usesClaims = rounds.some(({ stopped }) =>
    stopped.some(({ pod }) => pod?.volumes.some(it => it.claimName)),
  );
  return usesClaims && !isLive(context, 'persistentvolumeclaims')
    ? {
        notChecked: [
          `Whether a PVC is Terminating, and would be deleted with its pod: ${unknownReason(context, 'persistentvolumeclaims')}.`,
        ],
      }
    : {};
}
