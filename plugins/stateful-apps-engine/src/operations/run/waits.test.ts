import { budget, chartApp, refusalOf } from '../../__testUtils__/chartApp';
import {
  ago,
  awaitingNode,
  makePending,
  report,
} from '../../__testUtils__/waits';
import { assessApp, assessWithClock } from '../../status/assessApp';
import { approvedRun } from '../__testUtils__/approvedRun';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { planRepair } from '../plan/planRepair';
import { withOperation } from '../status/withOperation';
import { nextMove } from './nextMove';

/** A run whose first step of this type has been due for so many seconds. */
function runAt(inputs, request, type, seconds) {
  const plan = planRepair(inputs, request);
  const at = ago(inputs, seconds);
  const due = plan.steps.findIndex(it => it.action.type === type);
  const steps = plan.steps.map((_, index) => ({
    notes: [],
    ...(index <= due && { startedAt: at }),
    ...(index < due && { endedAt: at, outcome: 'done' }),
  }));
  const setUid = inputs.statefulSet.uid;
  return approvedRun(plan, { request, setUid, steps, approvedAt: at });
}

const statusOf = (inputs, latest) =>
  withOperation(assessWithClock(inputs, 1), { latest }).verdict;

describe('a scale-up whose pod needs a node', () => {
  const app = replicas => chartApp({ replicas, claims: {} });
  const runFor = seconds =>
    runAt(app(2), { repair: 'scale', replicas: 3 }, 'await', seconds);

  it('waits, and is not overdue', () => {
    const inputs = awaitingNode(app(3), 2, 14 * 60);
    const why = expect.stringContaining('A node is being added');
    expect(nextMove(runFor(20 * 60), inputs)).toMatchObject({
      move: 'wait',
      why,
    });
    expect(statusOf(inputs, runFor(20 * 60))).toMatchObject({
      reason: 'OperationRunning',
      sentence: why,
    });
  });

  it.each([
    [30, 'wait'],
    [16 * 60, 'end'],
  ])('counts its limit from the node, %i s ago: %s', (seconds, move) => {
    const inputs = app(3);
    const pod = makePending(inputs, 2, seconds);
    report(inputs, pod, 'TriggeredScaleUp', '', seconds + 14 * 60);
    expect(nextMove(runFor(seconds + 15 * 60), inputs).move).toBe(move);
  });

  it('ends once the autoscaler has given up', () => {
    const inputs = awaitingNode(app(3), 2, 200);
    report(inputs, inputs.pods[2], 'NotTriggerScaleUp', 'max size reached', 0);
    inputs.previous = assessApp({ ...inputs, now: ago(inputs, 70) }, 1);
    expect(nextMove(runFor(200), inputs)).toMatchObject({
      move: 'end',
      why: expect.stringContaining('max size reached'),
    });
  });

  it('can be cancelled', () => {
    const run = { ...runFor(200), isCancelled: true, why: 'Waiting.' };
    expect(nextMove(run, awaitingNode(app(3), 2, 200)).move).toBe('end');
  });
});

describe('a restore whose volume takes hours', () => {
  const request = { repair: 'restore-volumes', snapshot: 'first' };
  function staging(minutes, ...event) {
    const inputs = withSnapshots(chartApp());
    const run = runAt(inputs, request, 'stage-volumes', minutes * 60);
    const step = run.steps.findIndex(it => !it.outcome);
    const [{ source }] = run.plan.steps[step].action.swaps;
    const claim = { ...inputs.claims[0], name: source, uid: source };
    inputs.claims.push({ ...claim, phase: 'Pending', hasDataSource: true });
    report(inputs, claim, ...event, minutes * 60, 5);
    return { inputs, run, step };
  }
  const COPYING = ['ProvisioningFailed', 'clone is already in progress'];

  it('keeps waiting, and shows for how long', () => {
    const { inputs, run, step } = staging(180, ...COPYING);
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step });
    expect(statusOf(inputs, run)).toMatchObject({
      state: 'healing',
      sentence: expect.stringContaining('180 minutes'),
    });
    expect(nextMove({ ...run, isCancelled: true }, inputs).why).toMatch(
      /cancelled/,
    );
  });

  it.each([
    [13 * 60, ...COPYING],
    [31, 'ProvisioningFailed', 'permission denied'],
    [31, 'ExternalProvisioning', 'waiting'],
    [31, 'WaitForPodScheduled', 'waiting'],
  ])('rolls back after %i minutes of %s (%s)', (minutes, ...event) => {
    const { inputs, run } = staging(minutes, ...event);
    expect(nextMove(run, inputs).why).toMatch(/timed out/);
  });

  /** Each event of the staging pod has its first and last report, in minutes ago. */
  function bound(minutes, events) {
    const { inputs, run, step } = staging(180, ...COPYING);
    Object.assign(inputs.claims.at(-1), { phase: 'Bound', volumeName: 'new' });
    inputs.persistentVolumes.push({
      ...inputs.persistentVolumes[0],
      name: 'new',
      creationTimestamp: ago(inputs, minutes * 60),
    });
    const [{ stagingPod }] = run.plan.steps[step].action.swaps;
    const pod = { ...stagingPod.metadata, namespace: 'course', uid: 'staging' };
    for (const [reason, message, first, last] of events)
      report(inputs, pod, reason, message, first * 60, last * 60);
    return { inputs, run, step };
  }
  const FILLING = ['FailedAttachVolume', 'volume is not ready for workloads'];
  const UNMOUNTED = ['FailedMount', 'timed out waiting', 178, 1];

  it.each([
    ['FailedMount', 'wrong fs type'],
    ['FailedAttachVolume', 'not authorized'],
    ['FailedScheduling', 'volume node affinity conflict'],
  ])('rolls back if its bound volume meets %s', (...event) => {
    const { inputs, run } = bound(40, [[...event, 35, 1]]);
    expect(nextMove(run, inputs).why).toMatch(/timed out/);
    const earlier = bound(29, [[...event, 28, 1]]);
    expect(statusOf(earlier.inputs, earlier.run).sentence).not.toMatch(
      /can take hours/,
    );
  });

  it.each([
    ['is being filled', 180, [[...FILLING, 179, 6], UNMOUNTED]],
    [
      'has just been filled',
      180,
      [[...FILLING, 179, 3], ['SuccessfulAttachVolume', '', 1, 1], UNMOUNTED],
    ],
    ['has just been bound', 2, [['FailedScheduling', 'unbound', 179, 1]]],
    ['had a passing failure', 50, [['FailedMount', 'not found', 49, 48]]],
  ])('keeps waiting for a volume that %s', (_, minutes, events) => {
    const { inputs, run, step } = bound(minutes, events);
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step });
    expect(statusOf(inputs, run).state).toBe('healing');
  });
});

it('says that a PDB still counts an earlier eviction', () => {
  const refusalWith = disruptedPods => {
    const pdb = budget({ maxUnavailable: 1 });
    Object.assign(pdb.status, { disruptedPods });
    const inputs = chartApp({ replicas: 3, others: [pdb] });
    return refusalOf(planRepair(inputs, { repair: 'restart-pod', ordinal: 0 }));
  };
  expect(refusalWith({ 'db-1': '2026-11-22T09:59:50Z' })).toMatch(
    /earlier eviction.*about two minutes/,
  );
  expect(refusalWith({})).toMatch(/change the PDB/);
});
