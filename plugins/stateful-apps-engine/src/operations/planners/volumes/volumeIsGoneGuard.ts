import {
  GuardResult,
  listNames,
  PodFacts,
  shellCommand,
} from '../../../common';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { remainingCopies } from '../../../status/losses/deletionCost';
import { rebindCommand } from '../../../status/volumes/explainClaim';
import { releaseVolumeCommand } from '../../facts/commands';
import { failedGuard, OperationCase } from '../../facts/OperationCase';

const GUARD = 'GoneForGood';

const SHOW_VOLUMES = 'kubectl get pv';

function pass(
  sentence: string,
  found: GuardResult['evidence'] = [],
): GuardResult {
  return {
    guard: GUARD,
    outcome: 'pass',
    sentence,
    evidence: found,
    command: SHOW_VOLUMES,
  };
}

/**
 * A volume that still exists has the data, and should be bound again, unless it
 * may hold an excluded server's data.
 */
function objectIsGone(
  { context }: OperationCase,
  pod: PodFacts,
  claim: string,
): GuardResult {
  const { set, inputs, persistentVolumes } = context;
  if (!isLive(context, 'persistentvolumes')) {
    return failedGuard(
      GUARD,
      `It is unknown whether the volume still exists: ${unknownReason(context, 'persistentvolumes')}.`,
      { outcome: 'unknown', command: SHOW_VOLUMES },
    );
  }
  const lost = context.claims.get(claim);
  const rebind = lost && rebindCommand(context, lost);
  if (rebind) {
    return failedGuard(
      GUARD,
      `Volume ${lost.volumeName} still exists, and may have the data. Bind it to PVC ${claim} again with the command.`,
      { command: rebind },
    );
  }
  const mounted = pod.volumes.find(({ claimName }) => claimName === claim);
  const { claimUids } = inputs.incarnations?.[pod.ordinal ?? NaN] ?? {};
  // Volumes of earlier PVCs with this name may have been retained too.
  const { uid = claimUids?.[mounted?.name ?? ''] } = lost ?? {};
  const volumes = [...persistentVolumes.values()].filter(
    it =>
      it.claim?.name === claim &&
      it.claim.namespace === set.namespace &&
      (!uid || !it.claim.uid || it.claim.uid === uid),
  );
  // A volume that still has a former PVC's UID does not bind to the next PVC.
  const volume = volumes.find(it => !it.claim?.uid) ?? volumes[0];
  if (!volume) return pass(`No volume of PVC ${claim} remains.`);
  const { name, phase } = volume;
  const found = [evidence(`PersistentVolume/${name}`, 'status.phase', phase)];
  const isLeftOut = (inputs.leftOut ?? []).length > 0;
  if (!isLeftOut && volume.claim?.uid && volumes.length > 1) {
    const names = listNames(volumes.map(it => it.name));
    const free = releaseVolumeCommand('NAME');
    return failedGuard(
      GUARD,
      `PVCs with this name were bound to ${names}, and it is unknown which volume was the last. Find the volume that has the data, and release it: “${free}”.`,
      { evidence: found, command: SHOW_VOLUMES },
    );
  }
  if (!isLeftOut) {
    return failedGuard(
      GUARD,
      `Volume ${name} still has its data. Release it with the command, and the next PVC with this name binds to it.`,
      { evidence: found, command: releaseVolumeCommand(name) },
    );
  }
  const old = `Volume ${name} may have the data of a server that a repair excluded`;
  return volume.claim?.uid
    ? pass(`${old}, and stays unbound.`, found)
    : failedGuard(
        GUARD,
        `${old}, and the next PVC with this name would bind to it. Deleting the volume destroys that data. Once another server responds with the current data, delete the volume.`,
        {
          evidence: found,
          command:
            remainingCopies(context, []).length > 0
              ? shellCommand`kubectl delete pv ${name}`
              : SHOW_VOLUMES,
        },
      );
}

/** A volume stays mounted after its PersistentVolume is deleted. */
function stillMounted(
  { context }: OperationCase,
  pod: PodFacts,
  claim: string,
): GuardResult {
  const volume = pod.volumes.find(({ claimName }) => claimName === claim);
  const mount = pod.mounts.find(it => it.volume === volume?.name);
  const from = `${pod.name}:${mount?.mountPath}`;
  return failedGuard(
    GUARD,
    `${pod.name} is running, and may still have the data of PVC ${claim} mounted. Copy the data first, then delete the pod. The PVC can then be recreated.`,
    {
      evidence: [evidence(`Pod/${pod.name}`, 'status.phase', pod.phase)],
      ...(mount && {
        command: shellCommand`kubectl -n ${context.set.namespace} cp ${from} ${claim} -c ${mount.container}`,
      }),
    },
  );
}

/**
 * Checks that none of a PVC's data remains.
 *
 * @param pod - The pod that uses the PVC.
 */
export function volumeIsGoneGuard(
  subject: OperationCase,
  pod: PodFacts,
  claim: string,
): GuardResult {
  const result = objectIsGone(subject, pod, claim);
  // Consul replicates its data, which `OthersHaveData` checks.
  const isOnlyCopy = subject.view.kind !== 'consul' && pod.phase === 'Running';
  return isOnlyCopy && result.outcome === 'pass'
    ? stillMounted(subject, pod, claim)
    : result;
}
