import { LeftoverMember } from '../assess/consul/leave';
import { AssessContext, IdentitySlot } from '../assess/context';
import { locateData } from '../assess/volumes/dataLocation';
import {
  execCommand,
  patchSpecCommand,
  quote,
  shellCommand,
} from '../lib/shell';
import { StatefulSetFacts } from '../model';
import {
  dataVolumeOf,
  isClaimRecreated,
  isOnLostNode,
} from './consul/facts/serverState';

/** The line that shows the pods of an app with their nodes, and the claims. @internal */
export function showPodsCommand({ namespace }: StatefulSetFacts): string {
  return shellCommand`kubectl -n ${namespace} get pods,pvc -o wide`;
}

/** The line that shows all that a StatefulSet says of itself. @internal */
export function showStatefulSetCommand({
  namespace,
  name,
}: StatefulSetFacts): string {
  return shellCommand`kubectl -n ${namespace} get statefulset ${name} -o yaml`;
}

/** The line that keeps a roll-out from all pods below an ordinal, or lets it go on. @internal */
export function partitionCommand(
  set: StatefulSetFacts,
  partition: number,
): string {
  return patchSpecCommand(set, {
    updateStrategy: { rollingUpdate: { partition } },
  });
}

/** Where they are gone already, nothing is changed. */
const FREE = JSON.stringify({
  spec: { claimRef: { uid: null, resourceVersion: null } },
});

/** The line that takes the uid of the former claim off a volume, so that the next one of its name is bound to it. @internal */
export function releaseVolumeCommand(name: string): string {
  return shellCommand`kubectl patch pv ${name} --type=merge -p ${FREE}`;
}

/**
 * The line by which a person gives up what servers have, so that none of them
 * comes back with it. The claims go first: a pod that is made anew while they
 * stand gets the old data. Volumes that are kept go with them, as they could be
 * bound again. A pod that a lost node holds would not end by it: it is let go
 * once the machine is known to be off.
 *
 * @param left - what they have on claims to which their pods do not write any
 * more.
 * @returns `undefined` where their data stay when their pods and claims go, or
 * others may have theirs on the same claim.
 * @internal
 */
export function discardDataCommand(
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
 * The line by which a person tells gossip that a member is gone for good.
 *
 * @param pod - of a server that answers.
 * @internal
 */
export function leaveCommand(
  set: StatefulSetFacts,
  pod: string,
  member: string,
): string {
  return execCommand(set, pod, `consul force-leave ${quote(member)}`);
}
