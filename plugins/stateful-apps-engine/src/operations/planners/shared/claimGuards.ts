import {
  ClaimFacts,
  ClaimTemplateFacts,
  didYouMean,
  GuardResult,
  listFirst,
  listNames,
  parseAsideClaim,
  PersistentVolumeFacts,
  shellCommand,
} from '../../../common';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { failedGuard, OperationCase } from '../../facts/OperationCase';

const RESOURCES = {
  persistentvolumeclaims: 'PVCs',
  persistentvolumes: 'PersistentVolumes',
  storageclasses: 'StorageClasses',
};

/** An unknown precheck, unless this resource is watched and current. */
export function unreadGuard(
  { context }: OperationCase,
  resource: keyof typeof RESOURCES,
): GuardResult | undefined {
  if (isLive(context, resource)) return undefined;
  const why = unknownReason(context, resource);
  return failedGuard(
    'Applies',
    `The state of the ${RESOURCES[resource]} is unknown: ${why}.`,
    { outcome: 'unknown' },
  );
}

/** A precheck on storage. Its command lists the PVCs unless there is a better one. */
export function storageGuard(
  { context: { set } }: OperationCase,
  outcome: GuardResult['outcome'],
  sentence: string,
  command = shellCommand`kubectl -n ${set.namespace} get pvc`,
): GuardResult {
  return { guard: 'Applies', outcome, sentence, evidence: [], command };
}

/** @returns the app's PVC of this name, or a precheck that did not pass. */
export function claimOf(
  subject: OperationCase,
  name: string,
): ClaimFacts | GuardResult {
  const { claims, set } = subject.context;
  const hint = didYouMean(name, claims.keys());
  return (
    unreadGuard(subject, 'persistentvolumeclaims') ??
    claims.get(name) ??
    subject.context.inputs.formerClaims?.find(it => it.name === name) ??
    storageGuard(subject, 'fail', `${set.name} has no PVC ${name}.${hint}`)
  );
}

/**
 * A precheck that does not pass if a pod mounts one of these PVCs, or may.
 *
 * @param except - The pods that are expected to.
 */
export function mountedGuard(
  subject: OperationCase<'claimUsers'>,
  claims: readonly string[],
  except: string | readonly string[] = [],
): GuardResult | undefined {
  const { pods, ref } = subject.context.inputs;
  const { claimUsers = [] } = subject.facts;
  const describe = shellCommand`kubectl -n ${ref.namespace} describe pvc ${claims}`;
  const names = listNames(claims);
  if ('unknown' in claimUsers) {
    const sentence = `It is unknown which pods mount PVC ${names}: ${claimUsers.unknown}`;
    return storageGuard(subject, 'unknown', sentence, describe);
  }
  const users = new Set([
    ...pods.flatMap(({ name, volumes }) =>
      volumes.some(it => claims.includes(it.claimName ?? '')) ? name : [],
    ),
    ...claimUsers.flatMap(it => (claims.includes(it.claim) ? it.pod : [])),
  ]);
  for (const pod of [except].flat()) users.delete(pod);
  if (users.size === 0) return undefined;
  const sentence = `PVC ${names} is in use by pod ${listNames([...users].sort())}.`;
  return storageGuard(subject, 'fail', sentence, describe);
}

/** A PVC that does not fit its reserved volume gets a new, empty one. */
export function whyVolumeDoesNotFit(
  template: ClaimTemplateFacts,
  claim: ClaimFacts,
  volume: PersistentVolumeFacts,
): string | undefined {
  if ((template.requestedBytes ?? 0) > (volume.capacityBytes ?? 0)) {
    return `The PVC template requests more than PersistentVolume ${volume.name} has, so the next PVC would get an empty volume.`;
  }
  if (template.accessModes.some(mode => !claim.accessModes.includes(mode))) {
    return `The PVC template has other access modes than PVC ${claim.name}, so the next PVC could get an empty volume.`;
  }
  const actual = volume.volumeAttributesClassName;
  const wanted = template.volumeAttributesClassName;
  return actual === wanted
    ? undefined
    : `The volumeAttributesClassName of PersistentVolume ${volume.name} (${actual ?? 'none'}) differs from that of the PVC template (${wanted ?? 'none'}), so the next PVC would get an empty volume.`;
}

/** vSphere's driver refuses to expand or delete a volume that has snapshots. */
export function blockingSnapshotNotes(
  { context: { inputs, persistentVolumes } }: OperationCase,
  claims: readonly ClaimFacts[],
  verb: 'expand' | 'delete',
): string[] {
  const names = claims.flatMap(
    ({ name, volumeName = '', creationTimestamp = '' }) => {
      const volume = persistentVolumes.get(volumeName);
      if (volume?.driver !== 'csi.vsphere.vmware.com') return [];
      const origin = parseAsideClaim(name)?.claim;
      return (inputs.snapshots?.items ?? [])
        .filter(
          ({ claim, takenAt = '' }) =>
            takenAt >= (volume.creationTimestamp ?? '') &&
            (claim === name ||
              (claim === origin && takenAt <= creationTimestamp)),
        )
        .map(it => it.name);
    },
  );
  return names.length > 0
    ? [
        `vSphere cannot ${verb} a volume that has snapshots. Delete VolumeSnapshot ${listFirst(names.sort())} first.`,
      ]
    : [];
}
