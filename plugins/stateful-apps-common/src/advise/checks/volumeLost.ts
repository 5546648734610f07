import { ANNOTATION_DISMISSED_RECOMMENDATIONS } from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { AssessContext } from '../../assess/context';
import { isLive } from '../../assess/contextQueries';
import { observedReplication } from '../../assess/replication/roles';
import { dataClaims, replicates } from '../../assess/volumes/copies';
import { restoreRequest, startedEmpty } from '../../assess/volumes/lostData';
import {
  newestFirst,
  replicaOfClaim,
  setNameOf,
  usableSnapshots,
  whyNeverRestored,
} from '../../assess/volumes/snapshots';
import { formsQuorum } from '../../assess/workload';
import { listFirst, wholeSeconds } from '../../lib/format';
import { ClaimFacts, RepairRequest, VolumeSnapshotFacts } from '../../model';
import { AdviceCheck } from '../AdviceCheck';

/** Without a snapshot there is nothing to restore, so the loss is reported only this long. */
const REPORTED_MS = 7 * 24 * 3_600_000;

/** Replicas that were emptied this close together had no time to copy from each other. */
const RESYNC_MS = 10 * 60_000;

const SHOWN = 4;

interface Loss {
  name: string;
  ordinal: number;
  claim?: ClaimFacts;
  snapshot?: VolumeSnapshotFacts;
}

/** When a pod of this replica was seen on another PVC than its predecessor, oldest first. */
function replacements(
  { inputs }: AssessContext,
  ordinal: number,
): Array<{ at: string; uids: string[] }> {
  return inputs.history
    .filter(it => it.ordinal === ordinal)
    .map(({ at, from, to }) => ({
      at,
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
  if (!snapshot && !(seen && context.now - createdAt < REPORTED_MS))
    return undefined;
  // An operation accounts only for the data that the replica had when it was approved.
  const hadDataAt = Math.max(
    0,
    ...[snapshot?.takenAt, changes.findLast(it => it !== seen)?.at].flatMap(
      at => (at ? Date.parse(at) : []),
    ),
  );
  const isIntended = inputs.discarded?.some(
    ({ replica, at }) =>
      replica === `${set.name}-${ordinal}` &&
      Date.parse(at) >= hadDataAt &&
      Date.parse(wholeSeconds(at)) <= createdAt,
  );
  return isIntended ? undefined : { name, ordinal, claim, snapshot };
}

/** The PVCs whose data is gone, has no other copy, and was not given up in an operation. */
export function findLosses(context: AssessContext): Loss[] {
  const { set, slots } = context;
  const snapshots = usableSnapshots(context);
  if (snapshots.length + context.inputs.history.length === 0) return [];
  const names =
    set.replicas > 0
      ? slots.flatMap(slot =>
          slot.role === 'replica' ? dataClaims(context, slot) : [],
        )
      : snapshots.flatMap(it =>
          setNameOf(it) === setNameOf(snapshots[0]) ? it.claim ?? [] : [],
        );
  const losses = [...new Set(names)].flatMap(
    name => findLoss(context, name) ?? [],
  );
  if (!replicates(context)) return losses;
  const times = losses.flatMap(({ claim }) =>
    claim ? Date.parse(claim.creationTimestamp ?? '') : [],
  );
  const hasSource =
    observedReplication(context).primary === 'outside' ||
    Math.max(...times) - Math.min(...times) > RESYNC_MS ||
    names.some(
      name =>
        context.claims.get(name)?.phase === 'Bound' &&
        losses.every(it => it.ordinal !== replicaOfClaim(set, name)),
    );
  return hasSource ? [] : losses;
}

/** Each replica gets its own snapshot, because a later set has the empty volumes of earlier losses. */
function restores(
  context: AssessContext,
  saved: readonly VolumeSnapshotFacts[],
): RepairRequest[] {
  const [oldest] = saved;
  const together = usableSnapshots(context).filter(
    it => setNameOf(it) === setNameOf(oldest),
  );
  if (
    formsQuorum(context.set) ||
    (together.length === saved.length &&
      together.every(it => saved.includes(it)))
  )
    return [restoreRequest(context, oldest, true)];
  const ordinals = saved.map(it => replicaOfClaim(context.set, it.claim ?? ''));
  return saved
    .filter((_, index) => ordinals.indexOf(ordinals[index]) === index)
    .slice(0, SHOWN)
    .map(it => restoreRequest(context, it));
}

/** A replica's PVC is gone or was replaced by an empty one, which its pod's readiness does not show. Consul's status reports that itself. @internal */
export const volumeLost: AdviceCheck = {
  reason: 'VolumeLost',
  check({ context, set, kind }) {
    if (kind === 'consul' || !isLive(context, 'persistentvolumeclaims'))
      return undefined;
    const losses = findLosses(context);
    if (losses.length === 0) return undefined;
    const [emptied, gone] = [true, false].map(exists =>
      listFirst(
        losses.flatMap(it => (Boolean(it.claim) === exists ? it.name : [])),
      ),
    );
    const saved = whyNeverRestored(set)
      ? []
      : newestFirst(losses.flatMap(it => it.snapshot ?? [])).reverse();
    const snapshot = saved.at(0);
    return {
      severity: 'high',
      sentence: [
        emptied && `PVC ${emptied} was replaced by an empty one.`,
        gone && `PVC ${gone} is gone.`,
        snapshot &&
          `VolumeSnapshot ${snapshot.name} has the data from ${snapshot.takenAt}.`,
      ]
        .filter(Boolean)
        .join(' '),
      risk: 'The app can be ready without its earlier data. What clients write to the empty volume is not merged by a later restore.',
      remedy: `${
        snapshot
          ? `Restore ${setNameOf(snapshot)}${
              set.replicas === 0 ? ' before you scale up' : ''
            }.`
          : 'No snapshot can bring it back here. Restore the data from your own backup.'
      } If you do not need that data, or the app has copied it back, list VolumeLost in the annotation ${ANNOTATION_DISMISSED_RECOMMENDATIONS}.`,
      where: "In the app's volumes. Its manifest does not change.",
      evidence: losses
        .slice(0, SHOWN)
        .map(({ name, claim }) =>
          evidence(
            `PersistentVolumeClaim/${name}`,
            'metadata.creationTimestamp',
            claim?.creationTimestamp ?? 'not found',
          ),
        ),
      ...(snapshot && {
        requests: restores(context, saved),
      }),
    };
  },
};
