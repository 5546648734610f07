import {
  ClaimRecord,
  LABEL_INSTANCE,
  memoize,
  ordinalOfClaim,
  RecordedClaim,
  StatefulSetFacts,
} from '../../common';
import { AssessContext } from '../context';
import { findSource, mayBeTracked } from '../source/findSource';
import { isClaimOf } from '../volumes/lostData';
import { knownRestores } from '../volumes/restores';
import { replicaOfClaim } from '../volumes/snapshots';
import { changeLineage } from './changeLineage';
import { Sighting, sightings } from './dataPlaces';
import { firstLineage, replacedSince, withEarlierData } from './firstLineage';
import { settleLoss } from './settleLoss';
import { VolumeLineage } from './spans';

/** A name that returns later than this belongs to a new app. */
const RETURN_MS = 3_600_000;
/** Deleting the StatefulSet ends no loss, as long as its PVC can return. */
const OPEN_LOSS_MS = 30 * 86_400_000;

const isLate = ({ goneAt = '' }: ClaimRecord, at = '', ms = RETURN_MS) =>
  Date.parse(at) - Date.parse(goneAt) > ms;

const hasOpenLoss = (it: RecordedClaim) => it.loss?.state === 'open';

/** Whether no StatefulSet that is created from now on continues the record. An unobserved absence counts as short. @internal */
export function isRecordExpired(record: ClaimRecord, now: string): boolean {
  const isOpen = record.claims.some(hasOpenLoss);
  return isLate(record, now, isOpen ? OPEN_LOSS_MS : RETURN_MS);
}

/** A custom resource that is deleted and created again is another app, whatever its name. */
function sourceKey(set: StatefulSetFacts): string {
  const source = findSource(set)?.source;
  return source ? `${source.tool} ${set.owner?.uid ?? source.name}` : '';
}

function inheritedClaims({ set, inputs, claims }: AssessContext) {
  const record = inputs.claimRecord;
  if (!record) return [];
  const isSameApp =
    record.setUid === set.uid ||
    ([record.source, record.possibleSource].includes(sourceKey(set)) &&
      !isLate(record, set.creationTimestamp));
  return record.claims.filter(
    it => isSameApp || (hasOpenLoss(it) && claims.get(it.name)?.uid === it.uid),
  );
}

/** The position of a volume's replica among those that should run. */
function indexOf(set: StatefulSetFacts, name: string): number | undefined {
  const index = replicaOfClaim(set, name) - set.startOrdinal;
  return index >= 0 && index < set.replicas ? index : undefined;
}

/** Marks the volume of a replica that is scaled away. A recreated app may only be starting small. */
function withScale<T extends RecordedClaim>(context: AssessContext, it: T): T {
  const { set, inputs } = context;
  if (indexOf(set, it.name) !== undefined) return it;
  const away = context.claims.has(it.name) ? 'some' : 'gone';
  if (it.away) return it.away === 'some' ? { ...it, away } : it;
  const isReturning =
    it.setUid !== set.uid &&
    Date.parse(inputs.now) - Date.parse(set.creationTimestamp ?? '') <=
      RETURN_MS;
  if (set.replicas === 0) return { ...it, away: 'all' };
  const isBeyond = replicaOfClaim(set, it.name) >= set.startOrdinal;
  return isBeyond && !isReturning ? { ...it, away } : it;
}

/** The PVC that this replica had under another name: of another template, or before all ordinals moved. */
function findRenamed(
  { set }: AssessContext,
  { name, ordinal }: Sighting,
  all: readonly RecordedClaim[],
): RecordedClaim | undefined {
  const stemOf = (claim: string) => claim.replace(/\d+$/, '');
  const ordinalOf = (claim: string) =>
    claim.includes(`-${set.name}-`) ? ordinalOfClaim(claim) : set.startOrdinal;
  const haveAllMoved = all.every(
    it => indexOf(set, it.name) === undefined || it.loss?.formerName,
  );
  return all.findLast(
    it =>
      all.every(({ loss }) => loss?.formerName !== it.name) &&
      (isClaimOf(set, it.name)
        ? haveAllMoved &&
          (it.away ?? 'all') === 'all' &&
          stemOf(it.name) === stemOf(name) &&
          it.index === ordinal - set.startOrdinal
        : it.setUid !== set.uid && ordinalOf(it.name) === ordinal),
  );
}

/** 0.11.0 rewrites a loss without its times, if it runs on this database again. */
const isNamed = (it: RecordedClaim): it is VolumeLineage =>
  it.spans !== undefined &&
  (it.loss?.at !== undefined || it.spans.at(-1)!.data === it.expected);

function observe(
  context: AssessContext,
  seen: Sighting,
  all: ReadonlyMap<string, RecordedClaim>,
): VolumeLineage {
  const { set, inputs } = context;
  const stored =
    all.get(seen.name) ??
    (seen.claim && findRenamed(context, seen, [...all.values()]));
  if (stored && isNamed(stored)) return changeLineage(context, stored, seen);
  if (stored && stored.uid !== seen.claim?.uid)
    return changeLineage(context, replacedSince(stored), seen);
  // A scale-up adds a replica that has lost nothing, even if its name has snapshots.
  const isAdded =
    inputs.claimRecord?.setUid === set.uid &&
    seen.ordinal > set.startOrdinal &&
    Date.parse(seen.claim?.creationTimestamp ?? '') -
      Date.parse(set.creationTimestamp ?? '') >
      RETURN_MS;
  const added = isAdded ? { loss: { state: 'expected' as const } } : {};
  return firstLineage(context, seen, stored ?? added);
}

/** The stored record, with all that has changed since. A missing PVC stays recorded, because a list can be wrong. */
export const claimRecordOf = memoize((context: AssessContext): ClaimRecord => {
  const { set, inputs } = context;
  const all = new Map(inheritedClaims(context).map(it => [it.name, it]));
  for (const seen of sightings(context)) {
    const index = indexOf(set, seen.name);
    const found = withEarlierData(context, observe(context, seen, all));
    all.set(
      seen.name,
      index === undefined ? found : { ...found, index, away: undefined },
    );
  }
  const restores = knownRestores(inputs);
  const instance = mayBeTracked(set, set.labels) && set.labels[LABEL_INSTANCE];
  return {
    setUid: set.uid,
    source: sourceKey(set),
    ...(instance ? { possibleSource: `Argo CD ${instance}` } : {}),
    claims: [...all.values()].map(it =>
      withScale(context, isNamed(it) ? settleLoss(context, it) : it),
    ),
    ...(restores.length > 0 && { restores }),
  };
});

/** The record of each volume that names its data, by the PVC's name. */
export const lineagesOf = memoize(
  (context: AssessContext): ReadonlyMap<string, VolumeLineage> =>
    new Map(
      claimRecordOf(context)
        .claims.flatMap(it => {
          if (isNamed(it)) return it;
          // Its PVC has not been seen since the upgrade, which ends no loss.
          return hasOpenLoss(it) ? replacedSince(it) : [];
        })
        .map(it => [it.name, it]),
    ),
);
