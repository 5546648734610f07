import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import {
  addCounts,
  countJest,
  countPlaywright,
  countTap,
  describeCounts,
  skippedByJest,
  skippedByPlaywright,
  skippedByTap,
} from './counts.mjs';

const folder = mkdtempSync(join(tmpdir(), 'counts-'));
after(() => rmSync(folder, { recursive: true }));

function report(content) {
  const file = join(folder, 'report.json');
  writeFileSync(file, JSON.stringify(content));
  return file;
}

test('a file of tests that does not load counts as failed', () => {
  assert.deepEqual(
    countJest(
      report({
        numPassedTests: 5,
        numFailedTests: 1,
        numRuntimeErrorTestSuites: 2,
        numPendingTests: 3,
        numTodoTests: 1,
      }),
    ),
    { passed: 5, failed: 3, skipped: 4 },
  );
});

test('a repeated test counts only if it fails', () => {
  const assertionResults = [
    { status: 'passed', fullName: 'new' },
    { status: 'passed', fullName: 'repeated' },
    { status: 'failed', fullName: 'repeated' },
  ];
  const file = report({
    numPassedTests: 2,
    numFailedTests: 1,
    numRuntimeErrorTestSuites: 0,
    testResults: [{ assertionResults }],
  });
  const { passed, failed } = countJest(file, (_, name) => name === 'repeated');
  assert.deepEqual([passed, failed], [1, 1]);
});

test('skipped Jest tests are listed once, with what they require', () => {
  const left = (...ancestorTitles) => ({
    status: 'pending',
    ancestorTitles,
    title: 'lists pods',
  });
  const assertionResults = [
    left('kubectl: none on PATH', 'get'),
    left('kubectl: none on PATH'),
    { ...left('other'), status: 'passed' },
    left('backups', 'decryption (requires age)'),
    left(),
  ];
  assert.deepEqual(
    skippedByJest(report({ testResults: [{ assertionResults }] })),
    ['kubectl: none on PATH', 'decryption (requires age)', 'lists pods'],
  );
});

test('a browser test that passed only in a second try counts as failed', () => {
  const stats = { expected: 4, unexpected: 1, flaky: 1, skipped: 2 };
  assert.deepEqual(countPlaywright(report({ stats, errors: [{}] })), {
    passed: 4,
    failed: 3,
    skipped: 2,
  });
});

test('what Playwright left out says why, or has its name', () => {
  const spec = (title, status, ...annotations) => ({
    title,
    tests: [{ status, annotations }],
  });
  const specs = [
    spec('opens', 'expected'),
    spec('draws', 'skipped', { type: 'skip', description: 'no screen' }),
    spec('paints', 'skipped', { type: 'skip', description: 'no screen' }),
  ];
  const suites = [{ specs, suites: [{ specs: [spec('sings', 'skipped')] }] }];
  assert.deepEqual(skippedByPlaywright(report({ suites })), [
    'no screen',
    'sings',
  ]);
});

test('Node.js counts at the end of what it prints', () => {
  const text =
    'ok 1 - # pass 9\n# tests 5\n# pass 3\n# fail 1\n# cancelled 1\n';
  assert.deepEqual(countTap(`${text}# skipped 0\n# todo 0\n`), {
    passed: 3,
    failed: 2,
    skipped: 0,
  });
});

test("what Node.js' runner left out says why, or has its name", () => {
  const text = [
    '# Subtest: outer',
    '    ok 1 - kills \\# 9 # SKIP there is no perl \\# 5',
    '    ok 2 - kills again # SKIP there is no perl \\# 5',
    'ok 1 - outer',
    'ok 2 - listens # SKIP',
    'not ok 3 - ends # TODO later',
    '# skipped 3',
  ].join('\n');
  assert.deepEqual(skippedByTap(text), [
    'there is no perl # 5',
    'listens',
    'later',
  ]);
});

test('the sum is one line', () => {
  const one = { passed: 1, failed: 2, skipped: 3 };
  assert.equal(
    describeCounts(addCounts(one, one)),
    '2 passed, 4 failed, 6 skipped',
  );
});
