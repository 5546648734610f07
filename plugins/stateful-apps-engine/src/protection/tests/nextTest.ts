import {
  groupBy,
  memoize,
  MINUTE_MS,
  RestoreTest,
  setNameOf,
  TEST_KEYS,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../../status/context';
import { identityAt } from '../../status/contextQueries';
import { dataClaims } from '../../status/losses/copies';
import { hasExpectedData } from '../../status/losses/findLosses';
import { openLossOf } from '../../status/losses/openLoss';
import { currentSnapshots, newestFirst } from '../../status/volumes/snapshots';
import { snapshotStorage } from '../../status/volumes/snapshotStorage';
import { DAY_MS, ownTests, TestedReplica, testedReplicas } from './testHistory';

const GIB = 2 ** 30;
const AFTER_GIVING_WAY_MS = 2 * MINUTE_MS;
const RETRY_MS = 60 * MINUTE_MS;

/** The snapshots of one replica, and when their test is due. */
export interface NextTest {
  snapshot: string;
  ordinal: number;
  trigger: RestoreTest['trigger'];
  /** In milliseconds since the epoch. */
  at: number;
  snapshots: VolumeSnapshotFacts[];
}

/** The newest set that has all the data of one of these replicas. */
function newestSet(context: AssessContext, ordinals: readonly number[]) {
  const sets = groupBy(
    newestFirst(currentSnapshots(context)).filter(it =>
      hasExpectedData(context, it),
    ),
    setNameOf,
  );
  for (const set of sets)
    for (const ordinal of ordinals) {
      const names = dataClaims(context, identityAt(context, ordinal));
      const snapshots = set.filter(it => names.includes(it.claim ?? ''));
      if (names.length > 0 && snapshots.length >= names.length)
        return { snapshot: setNameOf(set[0]), ordinal, snapshots };
    }
  return undefined;
}

/** Whether a failure is yet to be checked against the live data. */
export const awaitsRetest = ({ failures }: TestedReplica): boolean =>
  new Set(failures.map(it => it.copy)).size === 1;

/** When a replica is due, whatever its sets. */
export function dueAt(replica: TestedReplica): number {
  const [last, before] = replica.tests;
  if (!last) return 0;
  const endedAt = Date.parse(last.finishedAt ?? last.startedAt);
  const scheduledAt = Date.parse(last.dueAgainAt ?? '') || Infinity;
  if (last.state === 'not-tested' && before?.state !== 'not-tested')
    return Math.min(endedAt + RETRY_MS, scheduledAt);
  if (last === replica.failures[0] && awaitsRetest(replica)) return endedAt;
  return replica.failures.length > 0
    ? Math.min(endedAt + DAY_MS, scheduledAt)
    : scheduledAt;
}

/** The test of each replica that has a set, the most urgent first. */
export const candidates = memoize((context: AssessContext): NextTest[] =>
  testedReplicas(context)
    .flatMap((replica): NextTest | [] => {
      const [failed] = replica.failures;
      const found = newestSet(
        context,
        failed ? [failed.ordinal!] : replica.ordinals,
      );
      if (!found) return [];
      const takenAt = Date.parse(found.snapshots[0].takenAt ?? '') || 0;
      // Only a set from after a failure shows whether the live data is sound.
      const isTooOld = failed && takenAt <= Date.parse(failed.startedAt);
      const isRestored = found.snapshots.some(({ claim, auto }) =>
        replica.tests[0]?.sources?.some(
          it => it.claim === claim && it.claimUid !== auto?.claimUid,
        ),
      );
      const due = failed && isRestored ? 0 : dueAt(replica);
      const at = isTooOld ? Infinity : Math.max(due, takenAt);
      return { ...found, at, trigger: failed ? 'retest' : 'schedule' };
    })
    .sort((a, b) => a.at - b.at || a.ordinal - b.ordinal),
);

/** Why no unattended test restores these snapshots, with the fix. */
function whySkipped(
  context: AssessContext,
  snapshots: readonly VolumeSnapshotFacts[],
): string | undefined {
  const { claims, inputs } = context;
  const { maxBytes } = inputs.restoreTests!;
  const sizeOf = ({ restoreBytes = 0, claim = '' }: VolumeSnapshotFacts) =>
    Math.max(restoreBytes, claims.get(claim)?.requestedBytes ?? 0);
  if (snapshots.reduce((sum, it) => sum + sizeOf(it), 0) > maxBytes)
    return `Unattended tests skip a replica whose volumes exceed ${maxBytes / GIB} GiB. Start a test yourself, or ask an administrator to raise statefulApps.restoreTests.maxGiB.`;
  const local = snapshots.find(snapshot => {
    const { location, node } = snapshotStorage(context, snapshot);
    return (
      (location ? ['volume', 'node'].includes(location) : node) &&
      !inputs.snapshots?.classes?.find(it => it.name === snapshot.className)
        ?.allowsTests
    );
  });
  return (
    local &&
    `Unattended tests are skipped, because a second volume could fill the disk of the live one. If there is room, a cluster administrator can annotate VolumeSnapshotClass ${local.className} with ${TEST_KEYS.allow}: "true".`
  );
}

/** The next unattended test, and why one is left out. */
export const nextTest = memoize(
  (context: AssessContext): { next?: NextTest; skipped?: string } => {
    const { restoreTests, snapshotSchedule } = context.inputs;
    if (!restoreTests?.schedule) return { skipped: restoreTests?.skipped };
    if ((snapshotSchedule?.state ?? 'off') === 'off')
      return { skipped: 'Unattended tests require a snapshot schedule.' };
    const all = candidates(context).map(test => ({
      test,
      why: whySkipped(context, test.snapshots),
    }));
    const skipped = all.find(it => it.why)?.why;
    const next = all.find(it => !it.why && it.test.at < Infinity)?.test;
    // The owners of an app with an open loss need its quota and its nodes.
    if (!next || openLossOf(context)) return { skipped };
    const [last] = ownTests(context);
    const earliest =
      last?.code === 'GaveWay'
        ? Date.parse(last.finishedAt!) + AFTER_GIVING_WAY_MS
        : 0;
    return { skipped, next: { ...next, at: Math.max(next.at, earliest) } };
  },
);

/** Whether a failed test waits for a new set. */
export function needsSetForRetest(context: AssessContext): boolean {
  return (
    context.inputs.restoreTests?.schedule !== undefined &&
    testedReplicas(context).some(
      replica =>
        awaitsRetest(replica) &&
        candidates(context).some(
          it =>
            it.ordinal === replica.failures[0].ordinal && it.at === Infinity,
        ),
    )
  );
}
