import {
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  ClaimFacts,
  IdentityChange,
  setNameOf,
  VolumeSnapshotFacts,
  wholeSeconds,
} from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import { AssessContext } from '../context';
import { majorityLoss } from '../members/majorityLoss';
import { replicationEvidence } from '../replication/description';
import { followsScaleDown } from './claimRecord';
import { appearsToReplicate, dataClaims } from './copies';
import { startedEmpty } from './lostData';
import { replicaOfClaim, usableSnapshots } from './snapshots';

/** Without a snapshot there is nothing to restore, so the loss is reported only this long. */
const REPORTED_MS = 7 * 24 * 3_600_000;

/** Replicas that were emptied this close together had no time to copy from each other. */
const RESYNC_MS = 10 * 60_000;

/** A PVC whose data is gone. */
export interface Loss {
  name: string;
  ordinal: number;
  claim?: ClaimFacts;
  snapshot?: VolumeSnapshotFacts;
  /** Set if the PVC took the place of an earlier StatefulSet's, and no pod of this one had another. */
  recreated?: { formerName?: string };
}

/** When a pod of this replica was seen on another PVC than its predecessor, oldest first. */
export function replacements(
  { inputs }: AssessContext,
  ordinal: number,
): Array<IdentityChange & { uids: string[] }> {
  return inputs.history
    .filter(it => it.ordinal === ordinal)
    .map(({ at, from, to }) => ({
      ordinal,
      at,
      from,
      to,
      uids: Object.entries(to.claimUids).flatMap(([volume, uid]) =>
        (from.claimUids[volume] ?? uid) === uid ? [] : uid,
      ),
    }))
    .filter(it => it.uids.length > 0);
}

function findLoss(context: AssessContext, name: string): Loss | undefined {
  const { set, claims, inputs } = context;
  const claim = claims.get(name);
  if (claim && !startedEmpty(context, claim)) return undefined;
  const ordinal = replicaOfClaim(set, name);
  const createdAt = Date.parse(claim?.creationTimestamp ?? inputs.now);
  const snapshot = usableSnapshots(context).find(
    it =>
      it.claim === name && (!claim || Date.parse(it.takenAt ?? '') < createdAt),
  );
  const changes = replacements(context, ordinal);
  const seen = changes.find(it => claim && it.uids.includes(claim.uid));
  // With `Retain`, something other than the scale-down has deleted the PVC.
  const mayBeScaledAway = set.claimRetention.whenScaled === 'Delete';
  if (seen && mayBeScaledAway && followsScaleDown(inputs, seen))
    return undefined;
  const replaced = inputs.replacedClaims?.find(it => it.uid === claim?.uid);
  if (
    !snapshot &&
    !((seen || replaced) && context.now - createdAt < REPORTED_MS)
  )
    return undefined;
  // An operation accounts only for the data that the replica had when it was approved.
  const hadDataAt = Math.max(
    0,
    ...[
      snapshot?.takenAt,
      replaced?.formerCreatedAt,
      changes.findLast(it => it !== seen)?.at,
    ].flatMap(at => (at ? Date.parse(at) : [])),
  );
  const isIntended = inputs.discarded?.some(
    ({ replica, at }) =>
      replica === `${set.name}-${ordinal}` &&
      Date.parse(at) >= hadDataAt &&
      Date.parse(wholeSeconds(at)) <= createdAt,
  );
  const recreated = seen ? undefined : replaced;
  return isIntended ? undefined : { name, ordinal, claim, snapshot, recreated };
}

/** The PVCs that hold the app's data or, at zero, are in its newest snapshots. */
function dataClaimNames(context: AssessContext): string[] {
  const { set, slots } = context;
  const snapshots = usableSnapshots(context);
  const names =
    set.replicas > 0
      ? slots.flatMap(slot =>
          slot.role === 'replica' ? dataClaims(context, slot) : [],
        )
      : snapshots.flatMap(it =>
          setNameOf(it) === setNameOf(snapshots[0]) ? (it.claim ?? []) : [],
        );
  return [...new Set(names)];
}

/** Whether another replica had its data when these PVCs were emptied. */
export function hadSource(
  context: AssessContext,
  losses: readonly Loss[],
): boolean {
  const times = losses.flatMap(({ claim }) =>
    claim ? Date.parse(claim.creationTimestamp ?? '') : [],
  );
  return (
    (appearsToReplicate(context) &&
      Math.max(...times) - Math.min(...times) > RESYNC_MS) ||
    dataClaimNames(context).some(
      name =>
        context.claims.get(name)?.phase === 'Bound' &&
        losses.every(it => it.ordinal !== replicaOfClaim(context.set, name)),
    )
  );
}

/** Consul's status reports its losses, but compares only within one StatefulSet. One kept PVC lets the others resync. */
function consulLosses(context: AssessContext, losses: Loss[]): Loss[] {
  const { inputs, claims } = context;
  const hasKeptClaim = dataClaimNames(context).some(
    name => claims.has(name) && losses.every(it => it.name !== name),
  );
  return losses.filter(
    ({ recreated, claim }) =>
      recreated &&
      !hasKeptClaim &&
      !isLossAccepted({ at: claim?.creationTimestamp ?? inputs.now }, inputs),
  );
}

/** The PVCs whose data is gone, has no observed copy, and was not given up in an operation. */
export function findLosses(context: AssessContext): Loss[] {
  const { history, replacedClaims = [] } = context.inputs;
  if (
    usableSnapshots(context).length + history.length + replacedClaims.length ===
    0
  )
    return [];
  const losses = dataClaimNames(context).flatMap(
    name => findLoss(context, name) ?? [],
  );
  if (context.set.app.kind === 'consul') return consulLosses(context, losses);
  const isReplicated =
    replicationEvidence(context).observed.data?.value === 'all';
  return isReplicated && !majorityLoss(context) && hadSource(context, losses)
    ? []
    : losses;
}

/** A dismissal on the PVC ends with that PVC, so it hides no later loss. */
export function isDismissed({ claim }: Loss): boolean {
  const codes = claim?.annotations?.[ANNOTATION_DISMISSED_RECOMMENDATIONS];
  return /volume[-_]?lost/i.test(codes ?? '');
}
