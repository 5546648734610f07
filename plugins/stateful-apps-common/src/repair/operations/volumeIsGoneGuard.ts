import { evidence } from '../../assess/checks/check';
import { isLive, unknownReason } from '../../assess/contextQueries';
import { listNames } from '../../lib/format';
import { shellCommand } from '../../lib/shell';
import { GuardResult, PodFacts } from '../../model';
import { releaseVolumeCommand } from '../commands';
import { failedGuard, OperationCase } from './OperationCase';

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

/** A volume that is still there has the data: it is bound again rather than replaced, unless they must not come back. */
function objectIsGone(
  { context }: OperationCase,
  pod: PodFacts,
  claim: string,
): GuardResult {
  const { set, inputs, persistentVolumes } = context;
  if (!isLive(context, 'persistentvolumes')) {
    return failedGuard(
      GUARD,
      `Whether its volume still exists is not known: ${unknownReason(
        context,
        'persistentvolumes',
      )}.`,
      { outcome: 'unknown', command: SHOW_VOLUMES },
    );
  }
  const mounted = pod.volumes.find(({ claimName }) => claimName === claim);
  const { claimUids } = inputs.incarnations?.[pod.ordinal ?? NaN] ?? {};
  // Volumes of earlier claims of this name may have been kept, too.
  const { uid = claimUids?.[mounted?.name ?? ''] } =
    context.claims.get(claim) ?? {};
  const volumes = [...persistentVolumes.values()].filter(
    it =>
      it.claim?.name === claim &&
      it.claim.namespace === set.namespace &&
      (!uid || !it.claim.uid || it.claim.uid === uid),
  );
  // The uid of a former claim keeps the next one from its volume.
  const volume = volumes.find(it => !it.claim?.uid) ?? volumes[0];
  if (!volume) return pass(`No volume is left of claim ${claim}.`);
  const { name, phase } = volume;
  const found = [evidence(`PersistentVolume/${name}`, 'status.phase', phase)];
  const isLeftOut = (inputs.leftOut ?? []).length > 0;
  if (!isLeftOut && volume.claim?.uid && volumes.length > 1) {
    const names = listNames(volumes.map(it => it.name));
    const free = releaseVolumeCommand('NAME');
    return failedGuard(
      GUARD,
      `Claims of this name had ${names}, and nobody saw which was the last. Look which has the data, and free that one: “${free}”.`,
      { evidence: found, command: SHOW_VOLUMES },
    );
  }
  if (!isLeftOut) {
    return failedGuard(
      GUARD,
      `Volume ${name} still has what was on it. Free it by the command, and the next claim of this name is bound to it.`,
      { evidence: found, command: releaseVolumeCommand(name) },
    );
  }
  const old = `Volume ${name} may have the data of a server that a repair has left out`;
  return volume.claim?.uid
    ? pass(`${old}, and stays unbound.`, found)
    : failedGuard(
        GUARD,
        `${old}, and the next claim of this name would be bound to it. Delete it first.`,
        { evidence: found, command: shellCommand`kubectl delete pv ${name}` },
      );
}

/** A volume stays mounted when its object is gone. */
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
    `${pod.name} runs, and may still have what was on claim ${claim}. Copy it first, and delete the pod then: after that the claim can be made anew.`,
    {
      evidence: [evidence(`Pod/${pod.name}`, 'status.phase', pod.phase)],
      ...(mount && {
        command: shellCommand`kubectl -n ${context.set.namespace} cp ${from} ${claim} -c ${mount.container}`,
      }),
    },
  );
}

/**
 * Whether nothing is left of what was on a claim.
 *
 * @param pod - that uses it.
 * @internal
 */
export function volumeIsGoneGuard(
  subject: OperationCase,
  pod: PodFacts,
  claim: string,
): GuardResult {
  const result = objectIsGone(subject, pod, claim);
  // Consul's servers have copies of each other, which is another guard's matter.
  const isOnlyCopy = subject.view.kind !== 'consul' && pod.phase === 'Running';
  return isOnlyCopy && result.outcome === 'pass'
    ? stillMounted(subject, pod, claim)
    : result;
}
