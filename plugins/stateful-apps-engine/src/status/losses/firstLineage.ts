import {
  ClaimLoss,
  parseLostAt,
  RecordedClaim,
  RecordedLoss,
  SNAPSHOT_KEYS,
} from '../../common';
import { isLossAccepted, withEarlierAcceptance } from '../acceptedLoss';
import { AssessContext } from '../context';
import { startedEmpty } from '../volumes/lostData';
import { usableSnapshots } from '../volumes/snapshots';
import { Sighting } from './dataPlaces';
import { accepted, VolumeLineage } from './spans';

/** The name of whatever data a replica had before its record began. */
const EARLIER = 'earlier';

/** The record of a volume that has none: a new one, or one from before the data had names. */
export function firstLineage(
  context: AssessContext,
  { name, place, claim, pod }: Sighting,
  stored: Partial<RecordedClaim>,
): VolumeLineage {
  const { uid = pod!.uid, creationTimestamp: createdAt, labels } = claim ?? {};
  const from =
    parseLostAt(labels?.[SNAPSHOT_KEYS.lostAt]) ??
    (claim && startedEmpty(context, claim) ? createdAt : undefined);
  const restore = labels?.[SNAPSHOT_KEYS.restore];
  return {
    setUid: context.set.uid,
    ...stored,
    ...{ name, uid, createdAt },
    spans: [{ ...place, data: uid, from, restore }],
    expected: uid,
  };
}

/** The record of a PVC that 0.11.0 or earlier saw last, and that was replaced since. */
export function replacedSince(stored: RecordedClaim): VolumeLineage {
  const { uid, createdAt: at, loss } = stored;
  const own = { data: uid, claimUid: uid };
  const { former: _, ...rest } = stored;
  return loss?.state === 'open'
    ? {
        ...rest,
        spans: [{ data: EARLIER }, { ...own, from: at }],
        expected: EARLIER,
        loss: { ...loss, at, since: at },
      }
    : { ...rest, spans: [own], expected: uid, loss: undefined };
}

/** The stored decision. Without one, only the history shows that a scale-down took the earlier PVC. */
function stateOf(
  { set }: AssessContext,
  { loss }: VolumeLineage,
  wasScaledAway?: boolean,
): ClaimLoss['state'] {
  if (!wasScaledAway || loss?.state === 'open') return loss?.state ?? 'open';
  return set.claimRetention.whenScaled === 'Delete'
    ? 'ended'
    : (loss?.state ?? 'expected');
}

/**
 * Adds the data that a replica had before its first recorded volume, once something
 * shows that there was any. Snapshots can be read or imported long after the PVC.
 */
export function withEarlierData(
  context: AssessContext,
  lineage: VolumeLineage,
): VolumeLineage {
  const { inputs, set } = context;
  const { former, ...rest } = lineage;
  const [only, next] = lineage.spans;
  if (next || !only.from) return lineage;
  const older = usableSnapshots(context).filter(
    it =>
      it.claim === lineage.name &&
      Date.parse(it.takenAt ?? '') < Date.parse(only.from!),
  );
  const replaced = inputs.history
    .flatMap(({ from, to }) =>
      Object.keys(to.claimUids)
        .filter(it => to.claimUids[it] === lineage.uid)
        .filter(it => (from.claimUids[it] ?? lineage.uid) !== lineage.uid)
        .map(it => ({ uid: from.claimUids[it], ...from })),
    )
    .at(0);
  const isRecreated = (former?.setUid ?? set.uid) !== set.uid;
  const hadData =
    older.length > 0 ||
    replaced ||
    isRecreated ||
    lineage.loss?.state === 'open';
  if (!hadData) return lineage;
  // Our snapshots name a loss that was open when they were taken, so it outlives the database.
  const [since = only.from] = older
    .flatMap(({ lostAt: at }) =>
      at && !isLossAccepted({ at }, inputs) ? at : [],
    )
    .sort();
  const loss: ClaimLoss = {
    ...(lineage.loss ??
      withEarlierAcceptance<RecordedLoss>({ at: only.from }, inputs)),
    state: stateOf(context, lineage, replaced?.wasScaledAway),
    at: only.from,
    since,
    formerName: former?.name,
    formerCreatedAt: former?.createdAt,
    isRecreated: isRecreated && !replaced ? true : undefined,
  };
  const spans = [
    { data: EARLIER, claimUid: former?.uid ?? replaced?.uid },
    ...(since === only.from ? [] : [{ data: 'unknown', from: since }]),
    only,
  ];
  const found = { ...rest, spans, expected: EARLIER, loss };
  return loss.state === 'ended' ? accepted(found) : found;
}
