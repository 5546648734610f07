import { loadFixture, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { backendError } from '../__testUtils__/backendError';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';

const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const OLD =
  /^This attempt changed nothing: .* Approved by user:default\/bob at .*, and ended at Nov 23, 2026, 08:00 UTC\./;
const ENDED = {
  approvedBy: 'user:default/bob',
  endedAt: '2026-11-23T08:00:00Z',
};

let rig;
let repairs;

beforeEach(() => {
  rig = createHealthyHarness('consul');
  rig.onSleep = undefined;
  ({ repairs } = rig.apps);
  repairs.inputs = [quorumLostInputs()];
});

const regainQuorum = () => (repairs.inputs = [loadFixture('consul-healthy')]);

function actionOf(name, input, request) {
  return {
    step: (id, more = {}, context = {}) =>
      rig.run(
        `stateful-apps:consul:${name}`,
        { ...ref, ...input, timeoutSeconds: 60, ...more },
        { step: { id }, ...context },
      ),
    approve: (end = {}) =>
      Object.assign(
        repairs.approve({ planId: 'read', reason: 'Test', request }),
        end,
      ),
  };
}

const DONE = { ...ENDED, state: 'done', why: 'Keys written: 1.' };
const STOPPED = { ...ENDED, state: 'stopped', why: 'A node left.' };

describe.each([
  ['repair', {}, { repair: 'quorum' }],
  ['restore', { backup: 'b' }, { repair: 'restore', backup: 'b' }],
])('a retried %s', (name, input, request) => {
  const { step, approve } = actionOf(name, input, request);
  const timeOut = () => expect(step('one')).rejects.toThrow('not approved');

  it("opens with the approver and the end of a colleague's run, and starts none", async () => {
    await timeOut();
    approve({ ...DONE, safetyBackup: 'safety' });
    regainQuorum();
    await step('one');
    expect(rig.outputs).toMatchObject({
      changed: false,
      summary: expect.stringMatching(OLD),
      report: expect.stringMatching(OLD),
    });
    expect(rig.outputs.summary).not.toContain('Undo');
    expect(rig.log).not.toMatch(/is repaired|backup b is done/);
    expect(repairs.runs).toHaveLength(1);
  });

  it('says so in both of its steps', async () => {
    await timeOut();
    approve(DONE);
    regainQuorum();
    await step('one', { follow: false });
    expect(rig.outputs.summary).toMatch(OLD);
    await step('two', { repairId: 'run-1' });
    expect(rig.outputs.summary).toMatch(OLD);
    expect(rig.outputs.changed).toBe(false);
  });

  it('says so if Retry skips the first step, whose run was never followed', async () => {
    const run = approve();
    const attempt = () => ({ signal: new AbortController().signal });
    await step('one', { follow: false }, attempt());
    Object.assign(run, DONE);
    regainQuorum();
    await step('two', { repairId: run.id }, attempt());
    expect(rig.outputs.summary).toMatch(OLD);
  });

  it('claims a run that ends between the steps of one attempt', async () => {
    const run = approve();
    const attempt = { signal: new AbortController().signal };
    await step('one', { follow: false }, attempt);
    Object.assign(run, DONE);
    await step('two', { repairId: run.id }, attempt);
    expect(rig.outputs.summary).toMatch(/^Keys written.*user:default\/bob/s);
    expect(rig.outputs.changed).toBe(true);
  });

  it.each([{}, { repairId: 'run-1' }])(
    'reports a newer run that stopped, and waits (%j)',
    async more => {
      await timeOut();
      approve(DONE);
      approve(STOPPED);
      const { message } = await step(more.repairId ? 'two' : 'one', more).catch(
        error => error,
      );
      expect(message).toMatch(/not approved in time.*A node left/s);
      expect(message).not.toContain('Keys written');
    },
  );
});

describe('the quorum repair', () => {
  const { step, approve } = actionOf('repair', {}, { repair: 'quorum' });

  it.each([{}, { repairId: 'run-1' }])(
    'waits for a new approval if quorum is lost again (%j)',
    async more => {
      await expect(step('one')).rejects.toThrow('not approved');
      approve(DONE);
      await expect(step('one', more)).rejects.toThrow(
        /not approved in time.*No new repair has started/s,
      );
      expect(rig.outputs.repaired).toBeUndefined();
      rig.onSleep = () => repairs.runs.length === 1 && approve();
      await step('one', more);
      expect(rig.outputs).toMatchObject({
        changed: true,
        repaired: true,
        repairId: 'run-2',
        summary: expect.stringMatching(/^All steps are done/),
      });
    },
  );

  it('stops waiting once quorum is back, and ends as if it had been intact', async () => {
    rig.onSleep = regainQuorum;
    await step('one', { timeoutSeconds: 3600 });
    expect(rig.now).toBeLessThan(30_000);
    const waited = { ...rig.outputs };
    await step('other');
    expect(waited).toEqual(rig.outputs);
    expect(waited).toMatchObject({ changed: false, repaired: false });
  });

  it('follows the run that has brought quorum back', async () => {
    rig.onSleep = () => {
      if (rig.now !== 12_000) return;
      approve();
      regainQuorum();
    };
    await step('one');
    expect(rig.outputs).toMatchObject({ changed: true, repaired: true });
  });

  it.each([
    [401, 1],
    [503, 4],
  ])('keeps waiting if the plan fails with %i', async (status, plans) => {
    const error = await backendError(status, 'No plan.');
    let plan;
    rig.onSleep = () =>
      (plan ??= jest.spyOn(rig.apps, 'getRepairPlan').mockRejectedValue(error));
    await expect(step('one')).rejects.toThrow('not approved in time');
    expect(plan).toHaveBeenCalledTimes(plans);
  });
});

it.each([
  ['stateful-apps:operation', { operation: 'restart-pod' }],
  ['stateful-apps:pod:restart', {}],
])('a retried %s does not claim its completed run', async (action, more) => {
  regainQuorum();
  const input = { ...ref, ...more, ordinal: 1, reason: 'Test' };
  await rig.run(action, input);
  expect(rig.outputs.changed).toBe(true);
  await rig.run(action, input);
  expect(rig.outputs.changed).toBe(false);
  expect(rig.warnings.at(-1)).toMatch(/^This attempt changed nothing/);
  expect(repairs.runs).toHaveLength(1);
});

it('sets each output once, because a step with `each` appends every value', async () => {
  const request = { repair: 'restore', backup: 'b' };
  const { step, approve } = actionOf('restore', { backup: 'b' }, request);
  approve();
  const names = [];
  await step('one', {}, { output: name => names.push(name) });
  expect(names).toContain('changed');
  expect(names).toEqual([...new Set(names)]);
});
