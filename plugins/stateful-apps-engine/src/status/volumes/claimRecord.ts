import {
  AppInputs,
  ClaimLoss,
  IdentityChange,
  LABEL_INSTANCE,
  namedClaims,
  ordinalOfClaim,
  parseAsideClaim,
  RecordedRestore,
  StatefulSetFacts,
} from '../../common';
import { findSource, mayBeTracked } from '../source/findSource';
import { knownRestores } from './restores';
import { replicaOfClaim } from './snapshots';

/** A name that returns later than this belongs to a new app. */
const RETURN_MS = 3_600_000;

interface SeenClaim {
  uid: string;
  createdAt?: string;
  /** The StatefulSet under which the PVC was first seen. */
  setUid: string;
}

interface RecordedClaim extends SeenClaim {
  name: string;
  /** The replica's previous PVC. It has a `name` if that was another. */
  former?: SeenClaim & { name?: string };
  loss?: ClaimLoss;
}

/** An app's bound PVCs. It is stored by the app's name, so it outlives the StatefulSet. @internal */
export interface ClaimRecord {
  setUid: string;
  /** Empty if no tool is known to manage the StatefulSet. */
  source: string;
  /** The source that a label suggests. Argo CD may first mark an app when it recreates it. */
  possibleSource?: string;
  claims: RecordedClaim[];
  /** A restored PVC can be lost together with its label. */
  restores?: RecordedRestore[];
  /** When the StatefulSet was first found missing. */
  goneAt?: string;
}

/** A custom resource that is deleted and created again is another app, whatever its name. */
function sourceKey(set: StatefulSetFacts): string {
  const source = findSource(set)?.source;
  return source ? `${source.tool} ${set.owner?.uid ?? source.name}` : '';
}

/** Whether a StatefulSet that is created at this time no longer continues the record. An unobserved absence counts as short. @internal */
export function isRecordExpired(
  { goneAt = '' }: ClaimRecord,
  at = '',
): boolean {
  return Date.parse(at) - Date.parse(goneAt) > RETURN_MS;
}

function inheritedClaims(
  record: ClaimRecord,
  set: StatefulSetFacts,
): RecordedClaim[] {
  const isSameApp =
    record.setUid === set.uid ||
    ([record.source, record.possibleSource].includes(sourceKey(set)) &&
      !isRecordExpired(record, set.creationTimestamp));
  return isSameApp ? record.claims : [];
}

/** Whether a scale-down accounts for a missing PVC. A recreated app may only be starting small. */
function isScaledAway(
  { statefulSet: set, now }: AppInputs,
  { name, setUid }: RecordedClaim,
): boolean {
  const isReturning =
    setUid !== set.uid &&
    Date.parse(now) - Date.parse(set.creationTimestamp ?? '') <= RETURN_MS;
  return (
    !isReturning &&
    set.replicas > 0 &&
    replicaOfClaim(set, name) >= set.startOrdinal + set.replicas
  );
}

/** The same rule for the history: whether this pod returns after a scale-down that left replicas running. */
export function followsScaleDown(
  { history, statefulSet: set }: AppInputs,
  { ordinal, at, from }: IdentityChange,
): boolean {
  if (!from.wasScaledAway || ordinal === set.startOrdinal) return false;
  return !history.some(
    other =>
      // The replica had already returned, and only never became ready.
      (other.to.podUid === from.podUid && other.to.wasScaledAway) ||
      (other.ordinal === set.startOrdinal &&
        other.from.wasScaledAway &&
        other.at >= (from.goneAt ?? '') &&
        (other.from.goneAt ?? '') <= at),
  );
}

/** The PVC that an earlier StatefulSet gave this replica under a name that is no longer used. */
function findRenamed(
  set: StatefulSetFacts,
  name: string,
  known: readonly RecordedClaim[],
): RecordedClaim | undefined {
  const ordinalOf = (claim: string) =>
    claim.includes(`-${set.name}-`) ? ordinalOfClaim(claim) : set.startOrdinal;
  return known.findLast(
    it =>
      it.setUid !== set.uid &&
      !isClaimOf(set, it.name) &&
      known.every(({ former }) => former?.uid !== it.uid) &&
      ordinalOf(it.name) === replicaOfClaim(set, name),
  );
}

/** Whether the StatefulSet's templates give a replica a PVC of this name. */
export function isClaimOf(set: StatefulSetFacts, claim: string): boolean {
  const replica = `${set.name}-${ordinalOfClaim(claim)}`;
  return (
    namedClaims(set).includes(claim) ||
    set.claimTemplates.some(({ name }) => claim === `${name}-${replica}`)
  );
}

/** Adds an observation. A missing PVC stays recorded, because it can go before its StatefulSet does. @internal */
export function nextClaimRecord(
  before: ClaimRecord | undefined,
  inputs: AppInputs,
): ClaimRecord | undefined {
  const { statefulSet: set, claims } = inputs;
  const present = new Set(claims.map(it => it.name));
  const restores = knownRestores({ claims, restores: before?.restores });
  const known = new Map(
    (before ? inheritedClaims(before, set) : [])
      .filter(it => present.has(it.name) || !isScaledAway(inputs, it))
      .map(it => [it.name, it]),
  );
  for (const { name, uid, phase, creationTimestamp: createdAt } of claims) {
    if (phase !== 'Bound' || parseAsideClaim(name)) continue;
    const last = known.get(name) ?? findRenamed(set, name, [...known.values()]);
    if (last?.uid === uid) continue;
    const former = last && {
      uid: last.uid,
      createdAt: last.createdAt,
      setUid: last.setUid,
      ...(last.name !== name && { name: last.name }),
    };
    // A scale-up adds a replica that has lost nothing, even if its name has snapshots.
    const isAdded =
      !last &&
      before?.setUid === set.uid &&
      replicaOfClaim(set, name) > set.startOrdinal &&
      Date.parse(createdAt ?? '') - Date.parse(set.creationTimestamp ?? '') >
        RETURN_MS;
    known.set(name, {
      ...{ name, uid, createdAt, setUid: set.uid, former },
      ...(isAdded && { loss: { state: 'expected' } }),
    });
  }
  if (!before && known.size === 0) return undefined;
  const instance = mayBeTracked(set, set.labels) && set.labels[LABEL_INSTANCE];
  return {
    setUid: set.uid,
    source: sourceKey(set),
    ...(instance ? { possibleSource: `Argo CD ${instance}` } : {}),
    claims: [...known.values()],
    ...(restores.length > 0 && { restores }),
  };
}

/**
 * The PVCs that took the place of an earlier StatefulSet's. The history has all other replacements.
 *
 * @param deleted - The UIDs of the PVCs that this plugin deleted with the app.
 * @internal
 */
export function findReplacedClaims(
  record: ClaimRecord,
  deleted: readonly string[],
): AppInputs['replacedClaims'] {
  return record.claims.flatMap(({ uid, former }) =>
    former && former.setUid !== record.setUid && !deleted.includes(former.uid)
      ? {
          uid,
          formerUid: former.uid,
          formerCreatedAt: former.createdAt,
          formerName: former.name,
        }
      : [],
  );
}

/** The record with an assessment's decisions about its PVCs. @internal */
export function withClaimLosses(
  record: ClaimRecord,
  losses: Record<string, ClaimLoss>,
): ClaimRecord {
  const claims = record.claims.map(it => ({
    ...it,
    loss: losses[it.uid] ?? it.loss,
  }));
  return { ...record, claims };
}

/** @internal */
export function claimLossesOf(record: ClaimRecord): AppInputs['claimLosses'] {
  const entries = record.claims.flatMap(it =>
    it.loss ? [[it.uid, it.loss]] : [],
  );
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
