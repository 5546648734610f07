import {
  execCommand,
  quote,
  shellCommand,
  StatefulSetFacts,
} from '../../common';
import { LeftoverMember } from '../../status/consul/leave';
import { AssessContext, IdentitySlot } from '../../status/context';
import { remainingCopies } from '../../status/losses/deletionCost';
import { locateData } from '../../status/volumes/dataLocation';
import { dataVolumeOf, isClaimRecreated, isOnLostNode } from './serverState';

/** The command that lists the pods, their nodes and the PVCs. */
export function showPodsCommand({ namespace }: StatefulSetFacts): string {
  return shellCommand`kubectl -n ${namespace} get pods,pvc -o wide`;
}

/** The command that prints the StatefulSet. */
export function showStatefulSetCommand({
  namespace,
  name,
}: StatefulSetFacts): string {
  return shellCommand`kubectl -n ${namespace} get statefulset ${name} -o yaml`;
}

/** This patch is idempotent. */
const CLEAR_CLAIM_REF = JSON.stringify({
  spec: { claimRef: { uid: null, resourceVersion: null } },
});

/**
 * The command that clears the former PVC's UID from a volume, so the next PVC
 * with that name binds to it.
 */
export function releaseVolumeCommand(name: string): string {
  return shellCommand`kubectl patch pv ${name} --type=merge -p ${CLEAR_CLAIM_REF}`;
}

/**
 * The command that deletes the data of servers, so that none can return with
 * it.
 *
 * PVCs are deleted first, because a recreated pod would otherwise get the old
 * data. Retained volumes are deleted too, because they could be bound again.
 * Pods on unreachable nodes are skipped: they need a force-delete once the host
 * is confirmed off.
 *
 * @param left - Data on PVCs that their pods no longer write to.
 * @returns `undefined` if no other server is verified to have the data, if the
 * data would outlive the pods and PVCs, or if other servers may share the PVC.
 */
export function discardDataCommand(
  context: AssessContext,
  slots: readonly IdentitySlot[],
  left: readonly LeftoverMember[] = [],
): string | undefined {
  const emptied = [...slots, ...left.map(({ slot }) => slot)];
  if (remainingCopies(context, emptied).length === 0) return undefined;
  return emptyReplicasCommand(context, slots, left);
}

/** The same command without the check for other copies, for servers that are verified to be empty. */
export function emptyReplicasCommand(
  context: AssessContext,
  slots: readonly IdentitySlot[],
  left: readonly LeftoverMember[] = [],
): string | undefined {
  // Without a known data directory the PVC is a guess, and may hold other data.
  if (slots.some(slot => !locateData(context, slot).data)) return undefined;
  const volumes = [
    ...slots.map(slot => ({ slot, volume: dataVolumeOf(context, slot) })),
    ...left.map(({ slot, claim: claimName }) => ({
      slot,
      volume: { source: 'persistentVolumeClaim', claimName },
    })),
  ];
  const stays = volumes.some(
    ({ slot, volume }) =>
      volume &&
      volume.source !== 'emptyDir' &&
      !isClaimRecreated(context.set, slot.name, volume),
  );
  if (stays) return undefined;
  const claims = volumes.flatMap(({ volume }) => volume?.claimName ?? []);
  const kept = claims.flatMap(name => {
    const { volumeName = '' } = context.claims.get(name) ?? {};
    const { reclaimPolicy } = context.persistentVolumes.get(volumeName) ?? {};
    return reclaimPolicy === 'Retain' ? [volumeName] : [];
  });
  const pods = slots.flatMap(({ pod }) =>
    pod && !isOnLostNode(context, pod) ? [pod.name] : [],
  );
  const remove = (command: string, names: readonly string[], options = '') =>
    names.length > 0
      ? [`${command} ${[...new Set(names)].map(quote).join(' ')}${options}`]
      : [];
  const kubectl = shellCommand`kubectl -n ${context.set.namespace}`;
  const lines = [
    ...remove(`${kubectl} delete pvc`, claims, ' --wait=false'),
    ...remove('kubectl delete pv', kept, ' --wait=false'),
    ...remove(`${kubectl} delete pod`, pods),
  ];
  return lines.join(' && ') || undefined;
}

/**
 * The command that force-leaves a gossip member.
 *
 * @param pod - The pod of a responding server.
 */
export function leaveCommand(
  set: StatefulSetFacts,
  pod: string,
  member: string,
): string {
  return execCommand(set, pod, `consul force-leave ${quote(member)}`);
}
