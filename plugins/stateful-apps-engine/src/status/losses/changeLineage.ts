import {
  ClaimFacts,
  ClaimLoss,
  DataSpan,
  parseLostAt,
  SNAPSHOT_KEYS,
} from '../../common';
import { withEarlierAcceptance } from '../acceptedLoss';
import { AssessContext } from '../context';
import { isProvisionedFor } from '../volumes/lostData';
import { restoreMarkOf } from '../volumes/restores';
import { usableSnapshots } from '../volumes/snapshots';
import { isSamePlace, isSameVolume, movedPath, Sighting } from './dataPlaces';
import {
  accepted,
  dataAt,
  dataOfSnapshot,
  VolumeLineage,
  presentOf,
} from './spans';

/** A copy from before that many changes can no longer be placed. */
const MAX_SPANS = 30;

type Change = Pick<ClaimLoss, 'change' | 'question'>;

/** Whether a person or a tool filled or chose a PVC's volume, so that it may have the data. */
function wasChosen(
  context: AssessContext,
  claim: ClaimFacts,
  ordinal: number,
): boolean {
  const volume = context.persistentVolumes.get(claim.volumeName ?? '');
  const isNew = isProvisionedFor(context, claim);
  const wasReserved = claim.wasGivenVolume && volume && !volume.wasUnreserved;
  return Boolean(
    claim.hasDataSource ??
    claim.choseVolume ??
    ('velero.io/restore-name' in claim.labels ||
      (!isNew && (wasReserved || claim.volumeName?.startsWith('pvc-'))) ||
      // Without a replica, another pod has made Kubernetes bind it.
      !context.slots.some(it => it.ordinal === ordinal)),
  );
}

/** The snapshot that the PVC's template fills every new PVC from. */
function sourceOfTemplate({ set }: AssessContext, claim: ClaimFacts) {
  return set.claimTemplates.find(
    it =>
      claim.name.startsWith(`${it.name}-${set.name}-`) &&
      it.sourceSnapshot &&
      it.sourceSnapshot === claim.filledFrom,
  )?.sourceSnapshot;
}

/** What to tell or to ask about a place whose data is not known. */
function describeChange(
  context: AssessContext,
  before: DataSpan,
  { place, claim, ordinal }: Sighting,
): Change {
  const replica = `${context.set.name}-${ordinal}`;
  if (isSameVolume(before, place) || !claim) {
    const [from, to] = movedPath(before, place) ?? [];
    return to
      ? {
          change: `${replica} now uses the path ${to} on its volume. Its data was in ${from}.`,
          question: to,
        }
      : {
          change: `${replica} now runs on ${place.node}. Its data was in a hostPath on ${before.node}.`,
          question: `${replica}@${place.node}`,
        };
  }
  const source = sourceOfTemplate(context, claim);
  if (source) {
    const { takenAt } =
      context.inputs.snapshots?.sources?.find(it => it.name === source) ?? {};
    return {
      change: `PVC ${claim.name} was replaced, and has only the data of VolumeSnapshot ${source}${takenAt ? ` from ${takenAt}` : ''}.`,
    };
  }
  return wasChosen(context, claim, ordinal)
    ? {
        change: `${replica} now runs on another volume, ${claim.volumeName}.`,
        question: claim.volumeName,
      }
    : {};
}

/** The data of a place that the replica had before, or of the snapshot that a person filled it from. */
function knownData(
  context: AssessContext,
  lineage: VolumeLineage,
  { name, place, claim }: Sighting,
): string | undefined {
  const earlier = lineage.spans.findLast(it => isSamePlace(it, place));
  if (earlier || !claim || isSameVolume(presentOf(lineage), place))
    return earlier?.data;
  const source = usableSnapshots(context).find(
    it => it.name === claim.filledFrom && it.claim === name,
  );
  return source && !sourceOfTemplate(context, claim)
    ? dataOfSnapshot(lineage, source)
    : undefined;
}

/** A replica that a scale-down stopped has given its data up, if Kubernetes was told to delete it. */
function stateAfter({ set }: AssessContext, { away, setUid }: VolumeLineage) {
  const isDeleted = set.claimRetention.whenScaled === 'Delete';
  if (away === 'gone' && setUid !== set.uid) return 'ended';
  if (away === 'some' || away === 'gone')
    return isDeleted ? 'ended' : 'expected';
  return away === 'all' && isDeleted ? 'expected' : 'open';
}

/** The replica has another PVC, volume, path or host. */
function moved(
  context: AssessContext,
  lineage: VolumeLineage,
  seen: Sighting,
): VolumeLineage {
  const { set, inputs } = context;
  const { name, place, claim, pod } = seen;
  const before = presentOf(lineage);
  const isNewClaim = claim && claim.uid !== before.claimUid;
  const at = (isNewClaim ? claim : pod)?.creationTimestamp ?? inputs.now;
  const known = knownData(context, lineage, seen);
  const data = known ?? (isNewClaim ? claim : pod)?.uid ?? at;
  const change = describeChange(context, before, seen);
  const isAsked = !known && change.question !== undefined;
  const span = { ...place, data, from: at, ...(isAsked && { isAsked }) };
  const next: VolumeLineage = {
    ...lineage,
    ...(isNewClaim && { name, uid: claim.uid, createdAt: at, setUid: set.uid }),
    spans: [...lineage.spans, span].slice(-MAX_SPANS),
  };
  if (data === before.data) return next;
  const state = stateAfter(context, lineage);
  if (data === lineage.expected || state === 'ended') return accepted(next);
  // Nobody was told of what scaling took, so the data since then is what is lost.
  const { loss } = lineage;
  const earlier = loss?.state === 'open' ? loss : undefined;
  return {
    ...next,
    expected: earlier ? lineage.expected : before.data,
    loss: {
      ...withEarlierAcceptance({ at }, inputs),
      state: earlier ? 'open' : state,
      since: earlier?.since ?? at,
      dumpAt: earlier?.dumpAt,
      formerName: name === lineage.name ? earlier?.formerName : lineage.name,
      formerCreatedAt: lineage.createdAt,
      ...(lineage.setUid !== set.uid && { isRecreated: true }),
      ...change,
    },
  };
}

/**
 * This plugin's restore labels its PVC, possibly after that is bound. Its plan has
 * named what it replaces, and adds a second label if the source is from a loss.
 */
function restored(
  lineage: VolumeLineage,
  claim: ClaimFacts | undefined,
): VolumeLineage {
  const restore = claim?.labels[SNAPSHOT_KEYS.restore];
  const mark = claim && restoreMarkOf(claim);
  if (!mark || lineage.spans.some(it => it.restore === restore)) return lineage;
  const present = presentOf(lineage);
  const spans = lineage.spans.slice(0, -1);
  const data =
    spans.findLast(it => isSameVolume(it, present))?.data ??
    dataAt({ ...lineage, spans }, new Date(mark.dataAt * 1000).toISOString()) ??
    present.data;
  const next = {
    ...lineage,
    spans: [...spans, { ...present, data, restore, isAsked: undefined }],
  };
  const since = parseLostAt(claim.labels[SNAPSHOT_KEYS.lostAt]);
  if (!since || data === lineage.expected) return accepted(next);
  const { dumpAt, earlierAcceptance } = lineage.loss ?? {};
  const loss = { at: since, since, dumpAt, earlierAcceptance };
  const question = spans.some(it => it.data === data && it.isAsked) && {
    change: `PVC ${claim.name} was restored from a volume whose data nobody has confirmed.`,
    question: claim.volumeName,
  };
  return { ...next, loss: { ...loss, ...question, state: 'open' } };
}

/** Applies what is seen of a volume now to its record. */
export function changeLineage(
  context: AssessContext,
  lineage: VolumeLineage,
  seen: Sighting,
): VolumeLineage {
  const { place, claim } = seen;
  const present = presentOf(lineage);
  const isUnmoved =
    present.claimUid === place.claimUid && isSamePlace(present, place);
  const spans = [...lineage.spans.slice(0, -1), { ...present, ...place }];
  return restored(
    isUnmoved ? { ...lineage, spans } : moved(context, lineage, seen),
    claim,
  );
}
