import {
  awaitApproval,
  describeEarlierStop,
  findApproval,
} from './awaitApproval';

const REF = { cluster: 'prod', namespace: 'shop', name: 'consul' };
const QUORUM = { repair: 'quorum' };
const RESTORE = { repair: 'restore', backup: 'b' };
const NOW = '2026-11-22T10:00:00Z';

const runOf = (request, state) => ({
  id: 'run',
  ref: REF,
  request,
  state,
  why: 'A node left.',
  plan: { steps: [] },
  steps: [],
});

const contextWith = run => ({
  apps: { getRepairs: async () => ({ repairs: [run] }) },
  ctx: { checkpoint: ({ fn }) => fn() },
  clock: { now: () => Date.parse(NOW) },
  timeoutSeconds: 0,
});

it.each([
  [QUORUM, QUORUM, 'run'],
  [QUORUM, { repair: 'restart' }, undefined],
  [RESTORE, { ...RESTORE, safetyBackup: 'skip' }, 'run'],
  [RESTORE, { ...RESTORE, backup: 'other' }, undefined],
  [RESTORE, { ...RESTORE, prefix: 'a/' }, undefined],
])('a task for %j, with %j running, follows %s', async (own, other, runId) => {
  const context = contextWith(runOf(other, 'running'));
  expect(await findApproval(REF, own, 'key', context)).toMatchObject({
    runId,
    before: [],
  });
});

it('follows a run that failed while the task waited', async () => {
  const context = contextWith({ ...runOf(QUORUM, 'stopped'), endedAt: NOW });
  expect(await awaitApproval(REF, QUORUM, [], context)).toBe('run');
});

it("reports only a failure of the task's own request", () => {
  const stopOf = (run, before = []) =>
    describeEarlierStop({ repairs: [run] }, QUORUM, before);
  expect(stopOf(runOf(QUORUM, 'stopped'))).toContain('A node left.');
  expect(stopOf(runOf(QUORUM, 'stopped'), ['run'])).toBeUndefined();
  expect(stopOf(runOf(RESTORE, 'stopped'))).toBeUndefined();
  expect(stopOf(runOf(QUORUM, 'done'))).toBeUndefined();
});
