import {
  RestoreTestCode,
  RestoreTestCounts,
  StoredTest,
  TEST_ENGINES,
  TestEngine,
  TestFinding,
} from '../../common';
import { AssessContext } from '../../status/context';
import { byCopy, testedReplicas } from './testHistory';

/** How a test ends. @internal */
export type TestOutcome = Pick<
  StoredTest,
  'state' | 'code' | 'reason' | 'counts' | 'keeps'
>;

/** The reasons for what an engine can report. */
const REASONS: Partial<Record<RestoreTestCode, (engine: string) => string>> = {
  Damaged: it => `${it} found damaged data in the copy. Its log has details.`,
  NoFiles: it => `The copy has no files of ${it}.`,
  NoProgram: () =>
    'The image lacks a shell, or a program that the test requires.',
  OutOfMemory: () =>
    "The test ran out of memory. It gets as much as the app's own limit.",
  NoAccess: () =>
    "The app's user cannot read all of the copy. Its log has details.",
  NotOpened: it =>
    it === TEST_ENGINES.files.name
      ? 'The files could not be read, but nothing shows damage. The log has details.'
      : `${it} did not open the copy, but reported no damage. It may require a module, a key or a setting of the app. Its log has details.`,
  NoResult: () => 'The pod ended without a result. Its log may show why.',
};

const formatCount = (count: number, unit: string) =>
  `${count.toLocaleString('en-US')} ${count === 1 ? unit.slice(0, -1) : unit}`;

function describePass(
  { name, limit }: TestEngine,
  { engine }: StoredTest,
  counts: RestoreTestCounts,
): string {
  const { tables, rows, ...others } = counts;
  const units =
    engine === 'mongodb'
      ? { collections: tables, documents: rows }
      : { tables, rows, ...others };
  const read = Object.entries(units)
    .flatMap(([unit, count]) =>
      count === undefined ? [] : formatCount(count, unit),
    )
    .join(' with ');
  const proven =
    engine === 'files'
      ? `The files are readable: ${read}. No database opened them.`
      : `${name} opened the copy, and read ${read || 'it'}.`;
  return engine !== 'files' && limit ? `${proven} ${limit}` : proven;
}

/** The test that a copy is compared with: the last pass, or an accepted failure since. */
function baselineOf(context: AssessContext, test: StoredTest) {
  return testedReplicas(context)
    .find(it => it.ordinals.includes(test.ordinal!))
    ?.tests.filter(
      it =>
        it.engine === test.engine &&
        (it.state === 'passed' || it.acceptedBy) &&
        byCopy(test, it) < 0,
    )
    .sort(byCopy)[0];
}

function compare(
  passed: TestOutcome & { counts: RestoreTestCounts },
  { copy, takenAt = copy, counts: before = {}, acceptedBy }: StoredTest,
): TestOutcome {
  if (acceptedBy) return passed;
  const { counts } = passed;
  const emptied = (['tables', 'files'] as const).find(
    it => before[it] && counts[it] === 0,
  );
  if (emptied)
    return {
      state: 'failed',
      code: 'Emptied',
      counts,
      reason: `The copy has no ${emptied}, but the copy from ${takenAt} had ${before[emptied]}.`,
    };
  // Queues drain and keys expire, so less data is no failure.
  const shrunk = (['rows', 'keys', 'bytes'] as const).find(
    it => 2 * (counts[it] ?? Infinity) < (before[it] ?? 0),
  );
  return shrunk
    ? {
        ...passed,
        code: 'Shrunk',
        keeps: copy,
        reason: `${passed.reason} That is less than half of the ${formatCount(before[shrunk]!, shrunk)} in the copy from ${takenAt}, which is kept for 30 days if it still exists.`,
      }
    : passed;
}

/** Decides a test from what its pod found, and from the app's earlier tests. @internal */
export function judgeTest(
  context: AssessContext,
  test: StoredTest,
  finding: TestFinding,
): TestOutcome {
  const known = TEST_ENGINES[test.engine as keyof typeof TEST_ENGINES];
  // One engine serves MySQL and MariaDB, and one Redis and Valkey.
  const { name = '' } = context.set.workload?.image ?? {};
  const engine = known.apps.test(name) ? { ...known, name } : known;
  const baseline = baselineOf(context, test);
  if (finding.state === 'passed') {
    const { state, counts } = finding;
    const passed = {
      state,
      counts,
      reason: describePass(engine, test, counts),
    };
    return baseline ? compare(passed, baseline) : passed;
  }
  const { state, code } = finding;
  const reason = (REASONS[code] ?? REASONS.NoResult!)(engine.name);
  const mayBeEmpty = baseline ? baseline.acceptedBy : engine.isInMemory;
  return code === 'NoFiles' && mayBeEmpty
    ? {
        state: 'not-tested',
        code,
        reason: `${reason} The app may not have saved any data yet.`,
      }
    : { state, code, reason };
}
