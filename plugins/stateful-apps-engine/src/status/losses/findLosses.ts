import {
  ClaimFacts,
  ClaimLoss,
  ClaimRecord,
  memoize,
  setNameOf,
  VolumeSnapshotFacts,
} from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import { AssessContext } from '../context';
import { identityAt, isLive } from '../contextQueries';
import { majorityLoss } from '../members/majorityLoss';
import { mayReplicate, replicationEvidence } from '../replication/description';
import { sharingSiblings } from '../replication/siblings';
import { isUnavailable } from '../volumes/lostData';
import {
  currentSnapshots,
  replicaOfClaim,
  usableSnapshots,
} from '../volumes/snapshots';
import { claimRecordOf, lineagesOf } from './claimRecord';
import { appearsToReplicate, dataClaims, dataVolumes } from './copies';
import { hostPathName } from './dataPlaces';
import { dataOfSnapshot, isOpen, regained } from './spans';

/** Replicas that were emptied this close together had no time to copy from each other. */
const RESYNC_MS = 10 * 60_000;

/** A volume that lacks the data that it should have or, with `question`, may. */
export interface Loss extends Omit<ClaimLoss, 'state'> {
  name: string;
  ordinal: number;
  /** For a PVC that is gone, when its data was last saved. */
  at: string;
  /** Set if scaling accounts for it, so that it raises no alarm. */
  isExpected: boolean;
  /** Set if no PVC has taken its place. */
  isGone: boolean;
  claim?: ClaimFacts;
  /** The newest snapshot of the lost data. */
  snapshot?: VolumeSnapshotFacts;
}

/** Whether a snapshot holds the data that its PVC should have. */
export function hasExpectedData(
  context: AssessContext,
  snapshot: { claim?: string } & Parameters<typeof dataOfSnapshot>[1],
): boolean {
  const lineage = lineagesOf(context).get(snapshot.claim ?? '');
  return !lineage || dataOfSnapshot(lineage, snapshot) === lineage.expected;
}

/** The newest snapshot of the data that a PVC should have. */
export function newestWithData(
  context: AssessContext,
  name: string,
): VolumeSnapshotFacts | undefined {
  return currentSnapshots(context).find(
    it => it.claim === name && hasExpectedData(context, it),
  );
}

/** The same, if the PVC cannot serve that data. */
export function snapshotOfLostData(context: AssessContext, name: string) {
  const lineage = lineagesOf(context).get(name);
  return isUnavailable(context, name) || (lineage && isOpen(lineage))
    ? newestWithData(context, name)
    : undefined;
}

/** A list can omit a PVC, whose PersistentVolume then is still bound to it. */
function isGone(context: AssessContext, name: string): boolean {
  return (
    !context.claims.has(name) &&
    isLive(context, 'persistentvolumeclaims') &&
    !context.inputs.persistentVolumes.some(
      it => it.phase === 'Bound' && it.claim?.name === name,
    )
  );
}

function findLoss(context: AssessContext, name: string): Loss | undefined {
  const { set, claims, inputs } = context;
  const lineage = lineagesOf(context).get(name);
  const isRecorded = lineage && isOpen(lineage);
  if (!isRecorded && !isGone(context, name)) return undefined;
  const snapshot = newestWithData(context, name);
  const found = { name, ordinal: replicaOfClaim(set, name), snapshot };
  if (isRecorded) {
    const { state, at = '', ...loss } = lineage.loss!;
    const claim = claims.get(name);
    const isExpected = state === 'expected';
    return { ...loss, ...found, at, claim, isExpected, isGone: false };
  }
  const saved =
    snapshot ?? usableSnapshots(context).find(it => it.claim === name);
  const at = saved?.takenAt ?? '';
  if (!saved || set.app.kind === 'consul' || isLossAccepted({ at }, inputs))
    return undefined;
  // The StatefulSet recreates a running replica's PVC at once.
  const isExpected =
    set.replicas > 0 || set.claimRetention.whenScaled === 'Delete';
  return { ...found, at, isExpected, isGone: true };
}

/** The volumes that hold the app's data or, at zero, that it last ran with or saved. */
function dataVolumeNames(context: AssessContext): string[] {
  const { set, slots } = context;
  const namesAt = (ordinal: number) => {
    const slot = identityAt(context, ordinal);
    return [
      ...dataClaims(context, slot),
      ...dataVolumes(context, slot)
        .filter(it => it.source === 'hostPath')
        .map(it => hostPathName(it.name, slot.name)),
    ];
  };
  const replicas = slots.filter(it => it.role === 'replica');
  if (set.replicas > 0)
    return [...new Set(replicas.flatMap(it => namesAt(it.ordinal)))];
  const current = currentSnapshots(context);
  const snapshots = current.length > 0 ? current : usableSnapshots(context);
  const names = [
    ...snapshots.flatMap(it =>
      setNameOf(it) === setNameOf(snapshots[0]) ? (it.claim ?? []) : [],
    ),
    ...[...lineagesOf(context).values()].flatMap(it =>
      it.away === 'all' && isOpen(it) ? it.name : [],
    ),
  ];
  return [...new Set(names)].filter(it =>
    namesAt(replicaOfClaim(set, it)).includes(it),
  );
}

/** Whether another replica had its data when these PVCs were emptied. */
function hadSource(context: AssessContext, losses: readonly Loss[]): boolean {
  const times = losses.flatMap(it => (it.isGone ? [] : Date.parse(it.at)));
  const hasVolume = (name: string) =>
    context.claims.has(name)
      ? context.claims.get(name)!.phase === 'Bound'
      : lineagesOf(context).has(name) &&
        (name.includes('/') || !isGone(context, name));
  return (
    (appearsToReplicate(context) &&
      Math.max(...times) - Math.min(...times) > RESYNC_MS) ||
    dataVolumeNames(context).some(
      name =>
        hasVolume(name) &&
        losses.every(it => it.ordinal !== replicaOfClaim(context.set, name)),
    )
  );
}

/** The open losses, and whether their replicas are observed to copy the data back. */
const examine = memoize((context: AssessContext) => {
  const hasEvidence =
    usableSnapshots(context).length > 0 ||
    [...lineagesOf(context).values()].some(isOpen);
  const open = hasEvidence
    ? dataVolumeNames(context).flatMap(name => findLoss(context, name) ?? [])
    : [];
  if (open.length === 0) return { open, isCatchingUp: false };
  // One kept PVC lets the other Consul servers resync.
  const isCatchingUp =
    context.set.app.kind === 'consul'
      ? dataVolumeNames(context).some(
          name =>
            context.claims.has(name) && open.every(it => it.name !== name),
        )
      : replicationEvidence(context).observed.data?.value === 'all' &&
        !majorityLoss(context) &&
        hadSource(context, open);
  return { open, isCatchingUp };
});

/** The volumes that lack their data or may, without an observed copy. */
export function findLosses(context: AssessContext): Loss[] {
  const { open, isCatchingUp } = examine(context);
  return isCatchingUp ? [] : open;
}

/** Whether another replica may have the data of the lost PVCs. A shard has no copy, unless a quorum is stated. */
export function mayBeCopied(context: AssessContext): boolean {
  const { replication, hasShards } = context.set.workload ?? {};
  const isSharded =
    replication === 'shards' || (hasShards && replication !== 'quorum');
  return (
    !isSharded &&
    mayReplicate(context) &&
    (hadSource(context, findLosses(context)) ||
      sharingSiblings(context).some(
        it => it.ready.length > 0 && !it.lacks && it.role !== 'replica',
      ))
  );
}

/** The losses and the questions that somebody must hear of. */
export function alarmingLosses(context: AssessContext): Loss[] {
  return findLosses(context).filter(it => !it.isExpected);
}

/** When the open loss began whose data a copy lacks, if it does. */
export function lossBefore(
  context: AssessContext,
  copy: Pick<VolumeSnapshotFacts, 'claim' | 'takenAt' | 'auto'>,
): string | undefined {
  const loss = alarmingLosses(context).find(it => it.name === copy.claim);
  const { spans } = lineagesOf(context).get(copy.claim ?? '') ?? {};
  // What is older than the record is not from after its loss.
  const isOlder =
    Date.parse(copy.takenAt ?? '') < Date.parse(spans?.[0].from ?? '');
  return isOlder || hasExpectedData(context, copy) ? undefined : loss?.since;
}

/**
 * The record to store after an assessment. `undefined` if there is nothing to remember.
 *
 * @param isHealthy - Whether the status is healthy, so that every member has caught up.
 * @internal
 */
export function nextClaimRecord(
  context: AssessContext,
  isHealthy: boolean,
): ClaimRecord | undefined {
  const record = claimRecordOf(context);
  if (!context.inputs.claimRecord && record.claims.length === 0)
    return undefined;
  const { open, isCatchingUp } = examine(context);
  if (!isCatchingUp || !isHealthy) return record;
  const claims = record.claims.map(it =>
    open.some(({ name, isGone: gone }) => name === it.name && !gone)
      ? regained(lineagesOf(context).get(it.name)!)
      : it,
  );
  return { ...record, claims };
}
