import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { backendError } from '../../__testUtils__/backendError';
import { createHealthyHarness } from '../../__testUtils__/createHealthyHarness';

const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };

describe.each([
  ['repair', {}, { repair: 'quorum' }],
  ['restore', { backup: 'b' }, { repair: 'restore', backup: 'b' }],
])('a task that awaits a %s', (name, input, request) => {
  let rig;
  let repairs;
  let isExpired;

  const approve = (more = {}) =>
    repairs.approve({
      planId: 'read',
      reason: 'Test',
      request: { ...request, ...more },
    });
  const step = (id, more = {}, context = {}) =>
    rig.run(
      `stateful-apps:consul:${name}`,
      { ...ref, ...input, timeoutSeconds: 60, ...more },
      { step: { id }, ...context },
    );

  beforeEach(() => {
    rig = createHealthyHarness('consul');
    ({ repairs } = rig.apps);
    repairs.inputs = [quorumLostInputs()];
    rig.onSleep = undefined;
    isExpired = false;
    // As in the backend, only the scaffolder sees an earlier StatefulSet's runs.
    ['getApp', 'getRepair', 'getRepairs'].forEach(method => {
      const real = rig.apps[method].bind(rig.apps);
      rig.apps[method] = async (...args) => {
        if (args.at(-1).credentials.principal.type !== 'user')
          return real(...args);
        if (isExpired) throw await backendError(401, 'Expired.');
        const answer = await real(...args);
        if (answer.setUid === 'earlier') throw await backendError(403, 'No.');
        if (!answer.repairs) return answer;
        return {
          repairs: answer.repairs.filter(it => it.setUid !== 'earlier'),
        };
      };
    });
  });

  const addEarlierRun = state =>
    Object.assign(approve(), { state, setUid: 'earlier', why: 'Not yours.' });

  it.each(['done', 'stopped', 'running'])(
    'ignores a run of an earlier StatefulSet that is %s, after its token has expired',
    async state => {
      addEarlierRun(state);
      rig.onSleep = () => (isExpired = true);
      const { message } = await step('one').catch(error => error);
      expect(message).toMatch(/not approved in time.*has not started/s);
      expect(message + rig.log).not.toMatch(/Not yours|run-1/);
    },
  );

  it('ignores a run that had ended, and one for another request', async () => {
    approve().state = 'done';
    rig.onSleep = () => {
      if (repairs.runs.length === 1) approve({ prefix: 'a/' });
    };
    await expect(step('one')).rejects.toThrow('not approved in time');
  });

  it('follows a run that is approved after its token has expired, across two steps', async () => {
    addEarlierRun('done');
    rig.onSleep = () => {
      isExpired = true;
      if (repairs.runs.length === 1)
        approve(name === 'restore' ? { safetyBackup: 'skip' } : {});
    };
    await step('one', { follow: false });
    expect(repairs.runs[0].state).toBe('running');
    await step('two', { repairId: rig.outputs.repairId });
    expect(rig.outputs.summary).toMatch(/^All steps are done/);
    expect(rig.outputs.repairId).toBe('run-2');
  });

  it.each([
    [false, 'No.'],
    [true, 'sign-in expired'],
  ])(
    'shows no run that a template names and its user cannot read (expired: %s)',
    async (expired, cause) => {
      const { id } = addEarlierRun('done');
      isExpired = expired;
      const { message } = await step('two', { repairId: id }).catch(it => it);
      expect(message).toContain(cause);
      expect(message + rig.log).not.toContain('Not yours');
    },
  );

  it("does not take over another task's run without reading it as its user", async () => {
    approve();
    await step('one', { follow: false }, { task: { id: 'other' } });
    isExpired = true;
    await expect(step('two', { repairId: 'run-1' })).rejects.toThrow(
      'sign-in expired',
    );
  });

  it('refuses the ID of a run for another request', async () => {
    const { id } = approve({ prefix: 'a/' });
    await expect(step('two', { repairId: id })).rejects.toThrow(
      /repairId: is the run of another request.*may be running.*repair=run-1/s,
    );
  });

  it('awaits a new approval if a retry repeats only the second step, and names the stop at once', async () => {
    repairs.end = { state: 'stopped', why: 'A node left.' };
    approve();
    await step('one', { follow: false });
    const second = () => step('two', { repairId: 'run-1' });
    await expect(second()).rejects.toThrow(/^The \w+ of .* A node left/);
    expect(rig.warnings.join()).not.toContain('A node left.');
    await expect(second()).rejects.toThrow(
      /not approved in time.*No new \w+ has started.*Earlier in this task: .*A node left.*repair=run-1/s,
    );
    repairs.end = { state: 'done', why: 'All steps are done.' };
    rig.warnings.length = 0;
    rig.onSleep = () => {
      expect(rig.warnings.join()).toContain('A node left.');
      if (repairs.runs.length === 1) approve();
    };
    await second();
    expect(rig.outputs.repairId).toBe('run-2');
  });

  it('cancels a run that it has handed to a later step', async () => {
    const abort = new AbortController();
    rig.onSleep = () => repairs.runs.length > 0 || approve();
    jest.spyOn(repairs, 'look').mockImplementation(() => repairs.runs[0]);
    await step('one', { follow: false }, { signal: abort.signal });
    abort.abort();
    await new Promise(resolve => setImmediate(resolve));
    expect(repairs.runs[0].isCancelled).toBe(true);
  });

  it('cancels no run from a dry run', async () => {
    approve();
    const abort = new AbortController();
    const list = rig.apps.getRepairs;
    rig.apps.getRepairs = (...args) =>
      list(...args).finally(() => abort.abort());
    await step('one', {}, { signal: abort.signal, isDryRun: true }).catch(
      () => {},
    );
    expect(repairs.runs[0].isCancelled).toBeFalsy();
  });

  if (name === 'restore')
    it('recognizes its run although its user does not get the prefix', async () => {
      const list = rig.apps.getRepairs;
      rig.apps.getRepairs = async (...args) => ({
        repairs: (await list(...args)).repairs.map(it => ({
          ...it,
          request: { ...it.request, prefix: '…' },
        })),
      });
      rig.onSleep = () => {
        if (repairs.runs.length === 0)
          ['a/', 'b/'].map(prefix => approve({ prefix }));
      };
      await step('one', { prefix: 'a/' });
      expect(rig.outputs.repairId).toBe('run-1');
    });

  it('reports a run that started and stopped between two polls', async () => {
    rig.onSleep = () =>
      Object.assign(approve(), { state: 'stopped', why: 'A node left.' });
    await expect(step('one')).rejects.toThrow(/A node left.*has ended/s);
  });

  it.each([
    [false, /has not started.*\[Review the plan\]/s],
    [true, /It was cancelled.*repair=run-1/s],
  ])(
    'looks once more when it is cancelled (approved: %s)',
    async (isApproved, message) => {
      const abort = new AbortController();
      rig.onSleep = () => {
        if (isApproved) approve();
        abort.abort();
      };
      await expect(step('one', {}, { signal: abort.signal })).rejects.toThrow(
        message,
      );
    },
  );
});
