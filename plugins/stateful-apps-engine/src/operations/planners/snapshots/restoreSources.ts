import {
  ClaimFacts,
  ClaimTemplateFacts,
  didYouMean,
  GuardResult,
  ObjectMetadata,
  originalLabels,
  parseAsideClaim,
  parseLostAt,
  shellCommand,
  SNAPSHOT_KEYS,
  StorageClassFacts,
  VolumeSnapshotFacts,
} from '../../../common';
import { findPlacement } from '../../../forecast/placement';
import { isLossAccepted } from '../../../status/acceptedLoss';
import { AssessContext } from '../../../status/context';
import { lossBefore } from '../../../status/losses/findLosses';
import { unixSeconds } from '../../../status/volumes/restores';
import { isForeign } from '../../../status/volumes/snapshots';
import { OperationCase } from '../../facts/OperationCase';
import { storageGuard, whyVolumeDoesNotFit } from '../shared/claimGuards';
import { ReplicaClaim } from './replicaClaims';

/** What one PVC is restored from: a VolumeSnapshot, or the PVC of a replaced volume. */
export interface RestoreSource {
  name: string;
  /** The replica's PVC. */
  claim: string;
  set?: string;
  takenAt?: string;
  isForeign: boolean;
  snapshot?: VolumeSnapshotFacts;
  aside?: ClaimFacts;
}

export type RestoreTarget = ReplicaClaim & { source: RestoreSource };

/** Everything that the app's volumes can be restored from. */
export function restoreSources(context: AssessContext): RestoreSource[] {
  const { claims, snapshots: { items = [] } = {} } = context.inputs;
  const requested = context.inputs.requestedSnapshot;
  const sources: RestoreSource[] = items.map(snapshot => ({
    name: snapshot.name,
    claim: snapshot.claim ?? '',
    set: snapshot.set ?? snapshot.scheduledSet,
    takenAt: snapshot.takenAt,
    isForeign: isForeign(context, snapshot),
    snapshot,
  }));
  for (const aside of claims) {
    const origin = parseAsideClaim(aside.name);
    if (origin)
      sources.push({
        ...origin,
        name: aside.name,
        takenAt: aside.creationTimestamp,
        isForeign: isForeign(context, aside),
        aside,
      });
  }
  // A snapshot of a replaced volume has older data than the rest of its set.
  const replaced = sources.find(it => it.aside && it.name === requested?.claim);
  if (requested && replaced)
    sources.push({
      name: requested.name,
      claim: replaced.claim,
      takenAt: replaced.takenAt,
      isForeign: replaced.isForeign,
      snapshot: requested,
    });
  return sources.sort((a, b) => a.name.localeCompare(b.name));
}

export function noSuchSnapshot(
  subject: OperationCase,
  name: string,
): GuardResult {
  const { context } = subject;
  const requested = context.inputs.requestedSnapshot;
  if (requested) {
    return storageGuard(
      subject,
      'fail',
      `VolumeSnapshot ${name} ${
        requested.claim
          ? 'was taken of a PVC that the app does not have'
          : `is pre-provisioned and names no PVC in the annotation ${SNAPSHOT_KEYS.sourceClaim}`
      }, so nothing shows that its data belongs to ${context.set.name}. Restore it into a separate PVC, and copy the files.`,
      shellCommand`kubectl -n ${context.set.namespace} describe volumesnapshot ${name}`,
    );
  }
  const names = restoreSources(context).flatMap(it => [
    it.name,
    it.set ?? it.name,
  ]);
  return storageGuard(
    subject,
    'fail',
    `${context.set.name} has no snapshot or set ${name}.${didYouMean(name, names)}`,
    shellCommand`kubectl -n ${context.set.namespace} get volumesnapshot`,
  );
}

/** The PVC that the pod template names, as it is or as it was last known. */
export function lastKnownClaim({
  claim,
  source,
}: Partial<RestoreTarget>): ClaimFacts | undefined {
  return claim ?? source?.snapshot?.savedClaim ?? source?.aside;
}

/** The labels and annotations of a replica's PVC, over those of its template. */
export function claimMetadataOf(
  { set }: AssessContext,
  target: ReplicaClaim & Partial<RestoreTarget>,
): ObjectMetadata {
  const { template, claim, source } = target;
  const known = template ? claim : lastKnownClaim(target);
  const labels =
    known && known === source?.aside
      ? originalLabels(known.labels, set.templateLabels)
      : known?.labels;
  const {
    [SNAPSHOT_KEYS.lostAt]: _,
    [SNAPSHOT_KEYS.restore]: __,
    ...lasting
  } = labels ?? (template && set.matchLabels) ?? {};
  return {
    labels: { ...template?.labels, ...lasting },
    annotations: {
      ...template?.annotations,
      ...known?.copiedAnnotations,
      ...known?.annotations,
    },
  };
}

/** The label by which an open loss stays with a volume that has only later data. */
export function lossLabel(
  context: AssessContext,
  source: Pick<RestoreSource, 'claim' | 'takenAt' | 'aside' | 'snapshot'>,
): Record<string, string> | undefined {
  const at = source.aside
    ? parseLostAt(source.aside.labels[SNAPSHOT_KEYS.lostAt])
    : lossBefore(context, { ...source.snapshot, ...source });
  if (!at || (source.aside && isLossAccepted({ at }, context.inputs)))
    return undefined;
  return { [SNAPSHOT_KEYS.lostAt]: String(unixSeconds(at)) };
}

/** What the next PVC requests. It ignores a reserved volume that does not fit, and gets an empty one. */
export function nextClaimOf(
  { persistentVolumes }: AssessContext,
  target: RestoreTarget,
): ClaimTemplateFacts {
  const {
    accessModes = ['ReadWriteOnce'],
    storageClassName,
    requestedBytes,
    volumeMode,
    volumeName = '',
  } = lastKnownClaim(target) ?? {};
  const { volumeAttributesClassName } = persistentVolumes.get(volumeName) ?? {};
  return (
    target.template ?? {
      name: target.volume,
      accessModes,
      storageClassName,
      requestedBytes,
      volumeMode,
      volumeAttributesClassName,
    }
  );
}

function driverOf(
  { inputs, persistentVolumes }: AssessContext,
  { claim, source }: RestoreTarget,
): string | undefined {
  return (
    source.snapshot?.content ??
    inputs.snapshots?.classes?.find(
      it => it.name === source.snapshot?.className,
    ) ??
    persistentVolumes.get(claim?.volumeName ?? '')
  )?.driver;
}

/** The StorageClass of the PVC or its template. If neither names one, the default comes first among those of the snapshot's driver. */
export function storageClassOf(
  context: AssessContext,
  target: RestoreTarget,
): StorageClassFacts | undefined {
  const { storageClasses } = context.inputs;
  const name =
    target.claim?.storageClassName ??
    nextClaimOf(context, target).storageClassName;
  if (name !== undefined) return storageClasses.find(it => it.name === name);
  return storageClasses
    .filter(it => it.provisioner === driverOf(context, target))
    .sort(
      (a, b) =>
        Number(b.isDefault) - Number(a.isDefault) ||
        a.name.localeCompare(b.name),
    )[0];
}

/** Why a source would give the replica an empty volume, or none. */
export function whyUnusable(
  context: AssessContext,
  target: RestoreTarget,
): string | undefined {
  const { slot } = target;
  const { name, snapshot, aside } = target.source;
  if (aside) {
    const volume = context.persistentVolumes.get(aside.volumeName ?? '');
    if (!volume || aside.deletionTimestamp || volume.deletionTimestamp)
      return `PVC ${name} has no volume, or is being deleted.`;
    const misfit = whyVolumeDoesNotFit(
      nextClaimOf(context, target),
      aside,
      volume,
    );
    if (misfit)
      return `${misfit} Create a VolumeSnapshot of PVC ${name}, and restore that by its name instead.`;
    const claims = new Map(context.claims).set(target.name, aside);
    // The pod's present node says nothing about another volume.
    const slots = context.slots.map(it => ({
      ...it,
      pod: it.pod && { ...it.pod, nodeName: undefined },
    }));
    const { found } = findPlacement(
      { ...context, claims, slots },
      slot.ordinal,
      {
        pods: new Map(),
        closed: new Set(),
      },
    );
    return found === 'no'
      ? `No node can run ${slot.name} with the volume of PVC ${name}. Make that volume's node or zone available first.`
      : undefined;
  }
  if (snapshot?.deletionTimestamp)
    return `VolumeSnapshot ${name} is being deleted. Choose another.`;
  if (!snapshot?.isReady) {
    return `VolumeSnapshot ${name} is not ready to use${snapshot?.error ? ` ("${snapshot.error}")` : ''}. Wait, or choose another.`;
  }
  const driver = driverOf(context, target);
  if (!driver)
    return `The CSI driver of VolumeSnapshot ${name} is unknown, so the restored volume could be empty. Check that its VolumeSnapshotClass exists, and that the plugin can list volumesnapshotclasses.`;
  const storageClass = storageClassOf(context, target);
  if (!storageClass)
    return `PVC ${target.name} has no StorageClass that could provision the restored volume. Create its StorageClass first.`;
  return storageClass.provisioner === driver
    ? undefined
    : `StorageClass ${storageClass.name} does not use the CSI driver of VolumeSnapshot ${name}, so the restored volume could be empty. Restore it into a PVC of that driver, and copy the files.`;
}
