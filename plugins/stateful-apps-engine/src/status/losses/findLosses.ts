import {
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  ClaimFacts,
  ClaimLoss,
  IdentityChange,
  memoize,
  RecordedLoss,
  setNameOf,
  VolumeSnapshotFacts,
  wholeSeconds,
} from '../../common';
import { isLossAccepted, withEarlierAcceptance } from '../acceptedLoss';
import { AssessContext } from '../context';
import { identityAt, isLive } from '../contextQueries';
import { majorityLoss } from '../members/majorityLoss';
import { mayReplicate, replicationEvidence } from '../replication/description';
import { sharingSiblings } from '../replication/siblings';
import { followsScaleDown } from '../volumes/claimRecord';
import { emptiedAt } from '../volumes/lostData';
import { emptiedByRestoreAt } from '../volumes/restores';
import {
  currentSnapshots,
  replicaOfClaim,
  usableSnapshots,
} from '../volumes/snapshots';
import { appearsToReplicate, dataClaims } from './copies';

/** Replicas that were emptied this close together had no time to copy from each other. */
const RESYNC_MS = 10 * 60_000;

/** A PVC whose data is gone. */
export interface Loss {
  name: string;
  ordinal: number;
  /** When the empty PVC was created. For a PVC that is gone, when its data was last saved. */
  at: string;
  /** Set if scaling accounts for it, so that it raises no alarm. */
  isExpected: boolean;
  /** Set if an operation's plan named it. */
  isIntended: boolean;
  claim?: ClaimFacts;
  /** The newest snapshot of the lost data. */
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

/** Whether an approved operation gave up the data that the replica had at that time. */
function wasDiscarded(
  { set, inputs }: AssessContext,
  { name, seen }: { name: string; seen?: IdentityChange },
  hadDataAt: Array<string | undefined>,
  createdAt: number,
): boolean {
  const since = Math.max(
    0,
    ...hadDataAt.flatMap(at => (at ? Date.parse(at) : [])),
  );
  const replica = `${set.name}-${replicaOfClaim(set, name)}`;
  const times = (inputs.discarded ?? []).flatMap(it =>
    it.replica === replica ? it.at : [],
  );
  // A restore scales a replica away before it sets its volume aside.
  const setAsideAt =
    (!seen || seen.from.wasScaledAway) && emptiedByRestoreAt(inputs, name);
  return [...times, ...(setAsideAt ? [setAsideAt] : [])].some(
    at => Date.parse(at) >= since && Date.parse(wholeSeconds(at)) <= createdAt,
  );
}

function findLoss(context: AssessContext, name: string): Loss | undefined {
  const { set, claims, inputs } = context;
  const claim = claims.get(name);
  const lostAt = claim && emptiedAt(context, claim);
  if (claim && !lostAt) return undefined;
  const { uid = '' } = claim ?? {};
  const ordinal = replicaOfClaim(set, name);
  const createdAt = Date.parse(lostAt ?? inputs.now);
  const hasData = (it: VolumeSnapshotFacts) =>
    it.claim === name && (!claim || Date.parse(it.takenAt ?? '') < createdAt);
  const snapshot = usableSnapshots(context).find(hasData);
  const changes = replacements(context, ordinal);
  const seen = changes.find(it => it.uids.includes(uid));
  // With `Retain`, something other than the scale-down has deleted the PVC.
  const mayBeScaledAway = set.claimRetention.whenScaled === 'Delete';
  const isScaleUp = seen && followsScaleDown(inputs, seen);
  if (isScaleUp && mayBeScaledAway) return undefined;
  const replaced = inputs.replacedClaims?.find(it => it.uid === uid);
  const remembered = inputs.claimLosses?.[uid]?.state;
  if (!(snapshot ?? seen ?? replaced) && remembered !== 'open')
    return undefined;
  // The StatefulSet recreates a running replica's PVC at once.
  const isExpected = claim
    ? isScaleUp || (mayBeScaledAway && seen?.from.wasScaledAway)
    : set.replicas > 0 || mayBeScaledAway;
  const hadDataAt = [
    snapshot?.takenAt,
    replaced?.formerCreatedAt,
    changes.findLast(it => it !== seen)?.at,
  ];
  return {
    name,
    ordinal,
    at: lostAt ?? snapshot?.takenAt ?? inputs.now,
    isExpected: Boolean(isExpected) || remembered === 'expected',
    isIntended: wasDiscarded(context, { name, seen }, hadDataAt, createdAt),
    claim,
    snapshot: snapshot && currentSnapshots(context).find(hasData),
    recreated: seen ? undefined : replaced,
  };
}

/** The PVCs that hold the app's data or, at zero, are in its newest snapshots. */
function dataClaimNames(context: AssessContext): string[] {
  const { set, slots } = context;
  const current = currentSnapshots(context);
  const snapshots = current.length > 0 ? current : usableSnapshots(context);
  const names =
    set.replicas > 0
      ? slots.flatMap(slot =>
          slot.role === 'replica' ? dataClaims(context, slot) : [],
        )
      : snapshots.flatMap(it =>
          setNameOf(it) === setNameOf(snapshots[0]) ? (it.claim ?? []) : [],
        );
  const isData = (name: string) =>
    dataClaims(
      context,
      identityAt(context, replicaOfClaim(set, name)),
    ).includes(name);
  return [...new Set(set.replicas > 0 ? names : names.filter(isData))];
}

/** Whether another replica had its data when these PVCs were emptied. */
function hadSource(context: AssessContext, losses: readonly Loss[]): boolean {
  const times = losses.flatMap(it => (it.claim ? Date.parse(it.at) : []));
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
  const hasKeptClaim = dataClaimNames(context).some(
    name => context.claims.has(name) && losses.every(it => it.name !== name),
  );
  return hasKeptClaim ? [] : losses.filter(it => it.recreated);
}

/** A dismissal on the PVC ends with that PVC, so it hides no later loss. */
function isAccepted({ inputs }: AssessContext, { at, claim }: Loss): boolean {
  const codes = claim?.annotations?.[ANNOTATION_DISMISSED_RECOMMENDATIONS];
  const remembered = inputs.claimLosses?.[claim?.uid ?? ''];
  return (
    remembered?.state === 'ended' ||
    /volume[-_]?lost/i.test(codes ?? '') ||
    isLossAccepted({ ...remembered, at }, inputs)
  );
}

/** Every PVC that lacks its earlier data, and those of them that are still reported. */
const examine = memoize((context: AssessContext) => {
  const { history, replacedClaims = [], claimLosses } = context.inputs;
  const hasEvidence =
    claimLosses ??
    usableSnapshots(context).length + history.length + replacedClaims.length >
      0;
  const all = hasEvidence
    ? dataClaimNames(context).flatMap(name => findLoss(context, name) ?? [])
    : [];
  const isConsul = context.set.app.kind === 'consul';
  const open = (isConsul ? consulLosses(context, all) : all).filter(
    it => !it.isIntended && !isAccepted(context, it),
  );
  const isCatchingUp =
    !isConsul &&
    open.length > 0 &&
    replicationEvidence(context).observed.data?.value === 'all' &&
    !majorityLoss(context) &&
    hadSource(context, open);
  return { all, open, isCatchingUp };
});

/** The PVCs whose data is gone, has no observed copy, and was neither accepted nor given up in an operation. */
export function findLosses(context: AssessContext): Loss[] {
  const { open, isCatchingUp } = examine(context);
  return isCatchingUp ? [] : open;
}

/** Whether another replica may have the data of the lost PVCs. */
export function mayBeCopied(context: AssessContext): boolean {
  return (
    mayReplicate(context) &&
    (hadSource(context, findLosses(context)) ||
      sharingSiblings(context).some(
        it => it.ready.length > 0 && !it.lacks && it.role !== 'replica',
      ))
  );
}

/** The losses that somebody must hear of. */
export function alarmingLosses(context: AssessContext): Loss[] {
  const losses = findLosses(context).filter(it => !it.isExpected);
  return losses.length > 0 && isLive(context, 'persistentvolumeclaims')
    ? losses
    : [];
}

/** The time of the open loss whose data a PVC lacked at `takenAt`, if it did. */
export function lossBefore(
  context: AssessContext,
  { claim, takenAt = '' }: { claim?: string; takenAt?: string },
): string | undefined {
  return alarmingLosses(context).find(
    it =>
      it.claim && it.name === claim && Date.parse(it.at) <= Date.parse(takenAt),
  )?.at;
}

/**
 * The decisions to remember, by PVC UID. History and runs expire, which must
 * neither end a loss nor bring an ended one back.
 *
 * @param isHealthy - Whether the status is healthy, so that every member has caught up.
 * @internal
 */
export function nextClaimLosses(
  context: AssessContext,
  isHealthy: boolean,
): Record<string, ClaimLoss> {
  const { inputs, set } = context;
  const { all, open, isCatchingUp } = examine(context);
  // Consul's own record has the losses within one StatefulSet.
  if (set.app.kind === 'consul') return {};
  const decide = (loss: Loss, before?: ClaimLoss): ClaimLoss => {
    if (!open.includes(loss) || (isCatchingUp && isHealthy))
      return { state: 'ended' };
    const state = loss.isExpected ? 'expected' : 'open';
    const { earlierAcceptance } =
      before ?? withEarlierAcceptance<RecordedLoss>({ at: loss.at }, inputs);
    return { state, ...(earlierAcceptance && { earlierAcceptance }) };
  };
  return Object.fromEntries(
    all.flatMap(({ claim }, index) =>
      claim
        ? [[claim.uid, decide(all[index], inputs.claimLosses?.[claim.uid])]]
        : [],
    ),
  );
}
