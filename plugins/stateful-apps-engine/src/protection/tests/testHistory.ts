import { appUidOf, groupBy, memoize, StoredTest } from '../../common';
import { isLossAccepted } from '../../status/acceptedLoss';
import { AssessContext } from '../../status/context';
import { hasExpectedData } from '../../status/losses/findLosses';
import { replicationEvidence } from '../../status/replication/description';
import { replicaOfClaim } from '../../status/volumes/snapshots';
import { hasFailed } from '../../status/volumes/testResults';
import { appData } from '../evidence/appData';

export const DAY_MS = 86_400_000;
/** How long the set from before a sharp drop in data is kept. */
export const SHRUNK_MS = 30 * DAY_MS;

/** The tests of one replica or, if the replicas copy each other, of all. */
export interface TestedReplica {
  /** The replicas whose snapshot can stand for it. */
  ordinals: number[];
  /** Those that ended with or without a result, newest first. */
  tests: StoredTest[];
  /** The failures that no later pass has ended, newest first. */
  failures: StoredTest[];
  /** The pass of the newest copy. */
  passed?: StoredTest;
}

const timeOf = ({ takenAt, startedAt }: StoredTest) =>
  Date.parse(takenAt ?? startedAt);

/** Orders by the copy's time, newest first, and then by the test's. */
export const byCopy = (a: StoredTest, b: StoredTest): number =>
  timeOf(b) - timeOf(a) || b.startedAt.localeCompare(a.startedAt);

/** Whether a Consul backup is from before an accepted loss. The annotation has whole seconds, and a restore's backup can follow it within one. */
export const predatesAcceptedLoss = (
  { inputs }: AssessContext,
  takenAt: string,
): boolean =>
  isLossAccepted(
    { at: new Date(Date.parse(takenAt) + 1_000).toISOString() },
    inputs,
  );

const isOfOtherBackup = (context: AssessContext, test: StoredTest) =>
  test.engine === 'consul' &&
  (test.isOfOtherData ||
    predatesAcceptedLoss(context, test.takenAt ?? test.startedAt));

/** The app's own tests of the data that it should have. An accepted loss leaves none. */
export const ownTests = memoize((context: AssessContext): StoredTest[] =>
  (context.inputs.restoreTests?.tests ?? [])
    .filter(it => !isOfOtherBackup(context, it))
    .filter(
      ({ appUid, sources = [] }) =>
        appUid === appUidOf(context.set) &&
        sources.every(({ claimUid, ...source }) =>
          hasExpectedData(context, {
            ...source,
            auto: claimUid ? { claimUid } : undefined,
          }),
        ),
    ),
);

function ordinalGroups(context: AssessContext): number[][] {
  const { set } = context;
  if (set.app.kind === 'consul') return [[]];
  const ordinals = [
    ...new Set(appData(context).claims.map(it => replicaOfClaim(set, it))),
  ].sort((a, b) => a - b);
  return ordinals.length > 1 &&
    replicationEvidence(context).known.data?.value === 'all'
    ? [ordinals]
    : ordinals.map(it => [it]);
}

/** What must be tested separately. */
export const testedReplicas = memoize(
  (context: AssessContext): TestedReplica[] =>
    ordinalGroups(context).map(ordinals => {
      const tests = ownTests(context).filter(
        ({ ordinal, state, code }) =>
          (ordinal === undefined || ordinals.includes(ordinal)) &&
          state !== 'running' &&
          code !== 'GaveWay',
      );
      const passes = tests.filter(it => it.state === 'passed').sort(byCopy);
      // Another replica's pass does not show that this replica's files are sound.
      const isOver = (failed: StoredTest) =>
        tests.some(
          it =>
            (it.state === 'passed' || it.acceptedBy) &&
            it.ordinal === failed.ordinal &&
            byCopy(it, failed) < 0,
        );
      const failures = tests.filter(it => hasFailed(it) && !isOver(it));
      return { ordinals, tests, failures, passed: passes[0] };
    }),
);

/** The names of the sets that retention keeps for tests, the most valuable first. */
export function setsOfTests(context: AssessContext): string[] {
  const tests = ownTests(context);
  return [
    ...testedReplicas(context).flatMap(it => it.passed?.copy ?? []),
    ...tests.flatMap(({ keeps, startedAt }) =>
      keeps && context.now - Date.parse(startedAt) < SHRUNK_MS ? keeps : [],
    ),
    ...tests.flatMap(it => (it.state === 'running' ? it.copy : [])),
  ];
}

/**
 * Those of an app's tests that no decision needs any more.
 *
 * @param tests - Newest first.
 * @internal
 */
export function supersededTests(
  tests: readonly StoredTest[],
  now: number,
): StoredTest[] {
  // Newer tests of the same outcome replace a test, so no other outcome can displace a pass or a failure.
  return groupBy(
    [...tests],
    it =>
      `${it.ordinal} ${it.isOfOtherData} ${it.code === 'GaveWay'} ${it.acceptedBy ? 'accepted' : it.state}`,
  ).flatMap(same =>
    same
      .slice(same[0].state === 'failed' ? 20 : 4)
      .filter(it => it !== [...same].sort(byCopy)[0])
      .filter(it => !it.keeps || now - Date.parse(it.startedAt) >= SHRUNK_MS),
  );
}
