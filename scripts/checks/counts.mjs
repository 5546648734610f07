import { readFileSync } from 'node:fs';

/** The counts of a run without tests. */
export const NONE = Object.freeze({ passed: 0, failed: 0, skipped: 0 });

/** The sum of two counts. */
export function addCounts(a, b) {
  return {
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    skipped: a.skipped + b.skipped,
  };
}

/** The last line of a test run. */
export function describeCounts({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}

/**
 * Reads that line from a run's output.
 *
 * @param {string} output
 */
export function parseCounts(output) {
  const line = /^(\d+) passed, (\d+) failed, (\d+) skipped$/m.exec(output);
  const [passed, failed, skipped] = line?.slice(1).map(Number) ?? [0, 0, 0];
  return { passed, failed, skipped };
}

/**
 * Counts a `jest --json` report. A test file that fails to load counts as one
 * failed test.
 *
 * @param {string} file
 * @param {(path: string, name: string) => boolean} [isRepeated] - Whether
 * another tier counts a test. Its failure still counts here.
 */
export function countJest(file, isRepeated = () => false) {
  const { testResults = [], ...report } = JSON.parse(
    readFileSync(file, 'utf8'),
  );
  const repeated = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.filter(
      it => it.status === 'passed' && isRepeated(name, it.fullName),
    ),
  );
  return {
    passed: report.numPassedTests - repeated.length,
    failed: report.numFailedTests + report.numRuntimeErrorTestSuites,
    skipped: report.numPendingTests + report.numTodoTests,
  };
}

/**
 * The skipped Jest tests, listed once under the title that says "(requires …)",
 * or else under their outermost title.
 */
export function skippedByJest(file) {
  const { testResults } = JSON.parse(readFileSync(file, 'utf8'));
  const titles = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ status }) => status === 'pending' || status === 'todo')
    .map(({ ancestorTitles, title }) => [...ancestorTitles, title])
    .map(all => all.find(it => it.includes('(requires ')) ?? all[0]);
  return [...new Set(titles)];
}

/** Counts a report of Playwright's `json` reporter. */
export function countPlaywright(file) {
  const { stats, errors } = JSON.parse(readFileSync(file, 'utf8'));
  return {
    passed: stats.expected,
    failed: stats.unexpected + stats.flaky + errors.length,
    skipped: stats.skipped,
  };
}

function specsOf({ specs = [], suites = [] }) {
  return [...specs, ...suites.flatMap(specsOf)];
}

/**
 * The tests in a report of Playwright's `json` reporter, including a `--list`
 * report.
 */
export function listPlaywright(file) {
  return specsOf(JSON.parse(readFileSync(file, 'utf8')));
}

/**
 * The distinct reasons for skipped Playwright tests. A test without a reason is
 * listed by name.
 */
export function skippedByPlaywright(file) {
  const reasons = listPlaywright(file).flatMap(({ title, tests }) =>
    tests
      .filter(({ status }) => status === 'skipped')
      .map(({ annotations }) => {
        const skip = annotations.find(({ type }) => type === 'skip');
        return skip?.description ?? title;
      }),
  );
  return [...new Set(reasons)];
}

/** Counts the summary of the `node --test` TAP reporter. */
export function countTap(text) {
  const number = name => {
    const [, digits] = new RegExp(`^# ${name} (\\d+)$`, 'm').exec(text) ?? [];
    return Number(digits ?? 0);
  };
  return {
    passed: number('pass'),
    failed: number('fail') + number('cancelled'),
    skipped: number('skipped') + number('todo'),
  };
}

/**
 * The distinct reasons for skipped `node --test` tests. A test without a reason
 * is listed by name.
 */
export function skippedByTap(text) {
  const skipped = /^ *(?:not )?ok \d+ - (.+?) # (?:SKIP|TODO) ?(.*)$/gm;
  const reasons = Array.from(
    text.matchAll(skipped),
    // TAP escapes backslashes and `#`.
    ([, name, reason]) => (reason || name).replace(/\\([\\#])/g, '$1'),
  );
  return [...new Set(reasons)];
}
