import {
  AppInputs,
  appUidOf,
  groupBy,
  VolumeSnapshotFacts,
} from '../../../common';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** The least time between two scheduled sets, unless a PVC has none. Some storage limits how often a volume gets a snapshot. */
export const SET_SPACING_MS = HOUR_MS;
/** The watch shows the snapshots that a failed run did create within this time. */
const LISTED_MS = MINUTE_MS;
const CUT_MS = 30 * MINUTE_MS;
const READY_MS = 24 * HOUR_MS;

/** A VolumeSnapshot that a schedule took. */
export type AutoSnapshot = VolumeSnapshotFacts &
  Required<Pick<VolumeSnapshotFacts, 'auto' | 'set'>>;

/** The snapshots of one scheduled run, without those that are being deleted. */
export interface ScheduledSet {
  name: string;
  installation: string;
  /** When its first snapshot was created, in milliseconds since the epoch. */
  at: number;
  snapshots: AutoSnapshot[];
  /** Whether it has a ready snapshot of every PVC that it should have. */
  isComplete: boolean;
}

/** The name of a set that starts at an ISO 8601 timestamp. */
export function scheduledSetName(startedAt: string): string {
  return `auto-${startedAt.slice(0, 16).replace(/[-:]/g, '').replace('T', '-')}`;
}

/** Those of an earlier StatefulSet are not the app's. */
function autoSnapshots({ snapshots, statefulSet }: AppInputs): AutoSnapshot[] {
  return (snapshots?.items ?? []).filter((it): it is AutoSnapshot =>
    Boolean(it.auto && it.set && it.appUid === appUidOf(statefulSet)),
  );
}

/** The app's scheduled sets, newest first. One that a wrong clock dated in the future is left out, or it would displace every new one. */
export function scheduledSets(inputs: AppInputs): ScheduledSet[] {
  const present = autoSnapshots(inputs).filter(it => !it.deletionTimestamp);
  return groupBy(present, it => `${it.auto.installation} ${it.set}`)
    .map(snapshots => {
      const [{ set: name, auto }] = snapshots;
      const times = snapshots.map(it => Date.parse(it.creationTimestamp ?? ''));
      const ready = snapshots.filter(it => it.isReady);
      return {
        name,
        installation: auto.installation,
        at: Math.min(...times),
        snapshots,
        isComplete: ready.length >= Math.max(auto.setSize, snapshots.length),
      };
    })
    .filter(it => it.at <= Date.parse(inputs.now) + HOUR_MS)
    .sort((a, b) => b.at - a.at);
}

/** How a set has ended. Without `error`, it is complete and ready. */
export interface SetOutcome {
  error?: string;
  /** The snapshots that have failed, also if they are being deleted. */
  stuck: VolumeSnapshotFacts[];
}

/**
 * @param hasFailed - Whether the last run has failed.
 * @returns `undefined` while the set that started at `startedAt` may still become ready.
 */
export function outcomeOfSet(
  inputs: AppInputs,
  startedAt: string,
  installation: string,
  hasFailed = false,
): SetOutcome | undefined {
  const name = scheduledSetName(startedAt);
  const isComplete = scheduledSets(inputs).some(
    it => it.name === name && it.installation === installation && it.isComplete,
  );
  if (isComplete) return { stuck: [] };
  const age = Date.parse(inputs.now) - Date.parse(startedAt);
  const unready = autoSnapshots(inputs).filter(
    it =>
      it.set === name && it.auto.installation === installation && !it.isReady,
  );
  if (age < (hasFailed && unready.length === 0 ? LISTED_MS : CUT_MS))
    return undefined;
  if (unready.length === 0)
    return { error: `Snapshots of the set ${name} are missing.`, stuck: [] };
  // Some drivers report nothing for hours, until the snapshot is ready.
  const failed = unready.filter(it => it.error ?? !(it.isBound ?? it.isCut));
  const uncut = failed.find(it => !it.isCut);
  if (!uncut && age < READY_MS) return undefined;
  const late = uncut ?? failed[0] ?? unready[0];
  const problem = uncut
    ? 'was not taken within 30 minutes'
    : 'was not ready within 24 hours';
  const cause = late.error
    ? `The driver reports: "${late.error}".`
    : 'Check the snapshot controller and the CSI driver.';
  const next =
    failed.length > 0 ? ' The next set starts once it is deleted.' : '';
  return {
    error: `VolumeSnapshot ${late.name} ${problem}. ${cause}${next}`,
    stuck: failed,
  };
}

/**
 * The least time between a failed set and its retry. It doubles with each failure.
 *
 * @param failingMs - How long after its due time the failed set started.
 */
export function retrySpacingMs(failingMs: number): number {
  return Math.min(Math.max(failingMs, 2 * MINUTE_MS), SET_SPACING_MS);
}
