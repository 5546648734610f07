import { keepTiers, RetentionTiers } from '../../../backups/retention';
import {
  AppInputs,
  ClaimFacts,
  ClaimTemplateFacts,
  groupBy,
  SNAPSHOT_DRIVERS,
  testedAppOf,
  VolumeSnapshotFacts,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { createContext } from '../../../status/createContext';
import { findLosses, hasExpectedData } from '../../../status/losses/findLosses';
import { majorityLoss } from '../../../status/members/majorityLoss';
import { setsOfTests } from '../../../protection/tests/testHistory';
import { ScheduledSet, scheduledSets } from './scheduledSets';

/** A Pending PVC whose source is one of these VolumeSnapshots. Without its source, it is never bound. */
export function claimFilledFrom(
  {
    claims,
    pendingClaims = [],
  }: Pick<AppInputs, 'claims'> & { pendingClaims?: ClaimFacts[] },
  names: readonly string[],
): ClaimFacts | undefined {
  return [...claims, ...pendingClaims].find(
    // A restore test gives way.
    it => names.includes(it.sourceSnapshot ?? '') && !testedAppOf(it),
  );
}

/** Whether the watches that a schedule depends on are current. The PersistentVolumes can be permanently unreadable. */
export function knowsSnapshots({
  snapshots,
  freshness,
  silentSince,
}: AppInputs): boolean {
  const stateOf = (name: string) =>
    freshness.find(it => it.resource === name)?.state;
  return (
    snapshots !== undefined &&
    !snapshots.unreadable &&
    !silentSince &&
    stateOf('statefulsets') === 'live' &&
    stateOf('persistentvolumeclaims') === 'live' &&
    stateOf('persistentvolumes') !== 'loading'
  );
}

/** The newest of these sets that has a ready snapshot, for each PVC UID. */
function newestPerVolume(sets: readonly ScheduledSet[]): ScheduledSet[] {
  const ready = sets.flatMap(set =>
    set.snapshots.flatMap(it => (it.isReady ? { set, ...it.auto } : [])),
  );
  return groupBy(ready, it => it.claimUid).map(([newest]) => newest.set);
}

/** The sets from before a loss that is still reported. */
function beforeLosses(
  context: AssessContext,
  sets: readonly ScheduledSet[],
): ScheduledSet[] {
  const losses = findLosses(context);
  // These volumes were emptied in place, so only the time tells their sets apart.
  const emptiedAt = [
    majorityLoss(context)?.at,
    ...(context.inputs.previous?.identities ?? [])
      .filter(it => ['EmptyVolume', 'MissingIndex'].includes(it.reason))
      .map(it => it.since),
  ].map(it => Date.parse(it ?? ''));
  return sets.filter(
    ({ at, snapshots }) =>
      emptiedAt.some(it => at < it) ||
      snapshots.some(
        it =>
          losses.some(({ name }) => name === it.claim) &&
          hasExpectedData(context, it),
      ),
  );
}

/** Whether each PVC of a set can still get a new snapshot if that set stays beside the others. */
function leavesRoom(
  { inputs, claims, persistentVolumes }: AssessContext,
  set: ScheduledSet,
  expired: readonly ScheduledSet[],
): boolean {
  const staying = inputs.snapshots!.items.filter(
    it =>
      !it.deletionTimestamp &&
      expired.every(other => other === set || other.name !== it.set),
  );
  return set.snapshots.every(({ claim = '' }) => {
    const { driver = '' } =
      persistentVolumes.get(claims.get(claim)?.volumeName ?? '') ?? {};
    const { maxSnapshots = Infinity } =
      SNAPSHOT_DRIVERS.find(it => it.name.test(driver)) ?? {};
    return staying.filter(it => it.claim === claim).length < maxSnapshots;
  });
}

/**
 * The snapshots that retention deletes after a set has ended. It considers
 * only the sets that this installation's schedule took of this app.
 */
export function expiredSnapshots(
  inputs: AppInputs,
  options: {
    installation: string;
    /** Absent if no set may expire. */
    retention?: RetentionTiers;
    /** The UIDs of the snapshots that did not become ready in time. */
    stuck: readonly string[];
  },
): VolumeSnapshotFacts[] {
  if (!knowsSnapshots(inputs)) return [];
  const { installation, retention, stuck } = options;
  const sets = scheduledSets(inputs).filter(
    it => it.installation === installation,
  );
  const complete = sets.filter(it => it.isComplete);
  const context = createContext(inputs);
  const kept = new Set([
    ...(retention ? sets.slice(0, 1) : sets),
    complete.find(set => set.snapshots.every(it => !it.isOfUnhealthyApp)),
    // While runs fail, no complete set expires.
    ...(retention && sets[0]?.isComplete
      ? keepTiers(complete, retention, it => it.at)
      : complete),
    ...newestPerVolume(sets),
    // A quorum is restored only from a whole set.
    ...newestPerVolume(complete),
    ...beforeLosses(context, sets),
    // A snapshot that was ready once may become ready again.
    ...sets.filter(set => set.snapshots.some(it => !it.isReady)),
  ]);
  for (const name of setsOfTests(context)) {
    const expired = sets.filter(it => !kept.has(it));
    const set = expired.find(it => it.name === name);
    if (set && leavesRoom(context, set, expired)) kept.add(set);
  }
  return sets.flatMap(set =>
    set.snapshots.filter(
      it => !kept.has(set) || (!it.isReady && stuck.includes(it.uid)),
    ),
  );
}

/** Leaves out each set that fills a Pending PVC, or the future PVCs of one of these templates. */
export function unusedSnapshots(
  inputs: AppInputs,
  snapshots: VolumeSnapshotFacts[],
  templates: readonly ClaimTemplateFacts[],
): VolumeSnapshotFacts[] {
  return groupBy(snapshots, it => it.set ?? '').flatMap(set => {
    const names = set.map(it => it.name);
    const isUsed =
      claimFilledFrom(inputs, names) ||
      templates.some(it => names.includes(it.sourceSnapshot ?? ''));
    return isUsed ? [] : set;
  });
}
