import {
  AppRef,
  ClaimFacts,
  DeletedSetView,
  originalLabels,
  parseAsideClaim,
  PersistentVolumeFacts,
  RetainedSnapshot,
  shellCommand,
  VolumeSnapshotFacts,
} from '../../common';
import { RETAINED_LISTED, retainedSetsView } from './importCommands';
import { LISTED, newestFirst } from './snapshots';

/** `<template>-<StatefulSet>-<ordinal>`. */
const CLAIM_NAME = /^[^-]+-(.+)-(?:0|[1-9]\d{0,9})$/;
const BY_ORDINAL = new Intl.Collator('en', { numeric: true });

/**
 * The name of the StatefulSet that a PVC seems to come from. Both names can
 * contain dashes, so the labels decide: the controller copies them from the
 * selector, which usually holds the name.
 *
 * @param expected - The name to prefer if the labels suggest no longer one.
 * @returns `undefined` if no StatefulSet could have created the PVC.
 *
 * @internal
 */
export function setNameOfClaim(
  { name, labels, owner }: Pick<ClaimFacts, 'name' | 'labels' | 'owner'>,
  expected?: string,
): string | undefined {
  const aside = parseAsideClaim(name);
  const [, longest] = CLAIM_NAME.exec(aside?.claim ?? name) ?? [];
  const values = Object.values(aside ? originalLabels(labels) : labels);
  const isOthers = owner !== undefined && owner.kind !== 'StatefulSet';
  if (!longest || (values.length === 0 && !aside) || isOthers) return undefined;
  const parts = longest.split('-');
  const names = parts.map((_, index) => parts.slice(index).join('-'));
  // Helm names a StatefulSet `<release>-<chart>`, and puts each in a label.
  const isLabelled = (it: string) =>
    values.some(value => it === value || it.startsWith(`${value}-`));
  return names.find(it => it === expected || isLabelled(it)) ?? longest;
}

/** Describes the PVCs of one deleted StatefulSet, which no pod mounts, and its snapshots. @internal */
export function describeDeletedSet(
  ref: AppRef,
  claims: readonly ClaimFacts[],
  volumeOf: (name: string) => PersistentVolumeFacts | undefined,
  snapshots: readonly VolumeSnapshotFacts[] = [],
  retained: readonly RetainedSnapshot[] = [],
): DeletedSetView {
  const sets = retainedSetsView(retained, RETAINED_LISTED);
  const contents = (sets.retained?.items ?? [])
    .flatMap(it => it.contents)
    .filter(({ name }) =>
      retained.some(it => it.content.name === name && !it.recorded),
    );
  const listed = newestFirst(snapshots).slice(0, LISTED);
  const sorted = [...claims].sort((a, b) => BY_ORDINAL.compare(a.name, b.name));
  return {
    ref,
    claims: sorted.map(claim => {
      const volume = volumeOf(claim.volumeName ?? '');
      return {
        name: claim.name,
        phase: claim.phase,
        actualBytes: claim.actualBytes,
        storageClass: claim.storageClassName,
        volume: claim.volumeName,
        reclaimPolicy: volume?.reclaimPolicy,
        pinnedTo: volume?.pinnedToNodes ?? volume?.pinnedToZones,
        createdAt: claim.creationTimestamp,
      };
    }),
    warning: `These PVCs may be the last copy of the data of ${ref.name}. Deleting them destroys it, unless their reclaim policy is Retain and their PersistentVolume is not Terminating. A new StatefulSet with the same name would reuse them.`,
    command: shellCommand`kubectl -n ${ref.namespace} delete pvc ${sorted.map(it => it.name)}`,
    ...(listed.length > 0 && {
      snapshots: listed.map(({ name, claim = '', takenAt, restoreBytes }) => ({
        name,
        claim,
        takenAt,
        bytes: restoreBytes,
      })),
    }),
    ...(claims.length === 0 && {
      warning: `These VolumeSnapshots may be the last copy of the data of ${ref.name}. Deleting them destroys it, unless their deletionPolicy is Retain.`,
      command: shellCommand`kubectl -n ${ref.namespace} delete volumesnapshot ${listed.map(it => it.name)}`,
    }),
    ...sets,
    ...(claims.length + listed.length === 0 && {
      warning: `These VolumeSnapshotContents may be the only record of the last copy of the data of ${ref.name}. Deleting them frees no storage, and their import commands may then no longer be shown.`,
      command:
        contents.length > 0
          ? shellCommand`kubectl delete volumesnapshotcontent ${contents.map(it => it.name)}`
          : '',
    }),
  };
}
