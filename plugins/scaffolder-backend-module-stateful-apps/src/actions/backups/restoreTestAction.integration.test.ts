import { createHealthyHarness } from '../../__testUtils__/createHealthyHarness';

const ref = { cluster: 'practice', namespace: 'course', name: 'db' };

let rig;
let tests;

beforeEach(() => {
  rig = createHealthyHarness('db');
  tests = rig.apps.restoreTests;
});

const run = (input = {}, more = {}) =>
  rig.run('stateful-apps:restore-test', { ...ref, ...input }, more);

it('tests the named copy once, and returns what was proven', async () => {
  const request = { snapshot: 'nightly', ordinal: 0 };
  await run(request);
  await run(request);
  expect(tests.started).toMatchObject([{ request }]);
  expect(rig.outputs).toMatchObject({
    result: 'passed',
    snapshot: 'nightly',
    counts: { rows: 2 },
  });
});

it('starts nothing in a dry run, and claims no result', async () => {
  await run({}, { isDryRun: true });
  expect(tests.started).toEqual([]);
  expect(rig.outputs).toEqual({ appId: 'practice/course/db' });
});

it('tells readable files from a database that passed', async () => {
  tests.testResult = { engine: 'files' };
  await run();
  expect(rig.outputs.result).toBe('readable');
  expect(rig.log).not.toContain('passed');
  await expect(run({ requireDatabase: true })).rejects.toThrow(
    'no database opened them',
  );
});

it.each([
  ['failed', 'The restore test of newest failed. Why.'],
  ['not-tested', 'newest was not tested. Why.'],
])('fails if the test is %s, and a retry tests again', async (state, error) => {
  tests.testResult = { state, reason: 'Why.' };
  await expect(run()).rejects.toThrow(error);
  expect(rig.outputs.result).toBeUndefined();
  tests.testResult = {};
  await run();
  expect(tests.started).toHaveLength(2);
});
