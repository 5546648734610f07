import { AppInputs, ConsulProbe, RepairAction, RepairRun } from '../../common';
import {
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  withProbe,
} from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { nextMove } from './nextMove';

const lost = quorumLostInputs();
const onVolume = onEmptyDir(lost);

function later(inputs: AppInputs, seconds: number): AppInputs {
  const now = new Date(Date.parse(inputs.now) + seconds * 1000).toISOString();
  const probes = new Map(
    [...inputs.probes].map(([uid, probe]) => [uid, { ...probe, at: now }]),
  );
  return { ...inputs, now, probes };
}

function stepOf(run: RepairRun, type: RepairAction['type']): number {
  return run.plan.steps.findIndex(({ action }) => action?.type === type);
}

/** Sets the progress of one step. */
function having(
  run: RepairRun,
  step: number,
  change: Partial<RepairRun['steps'][number]>,
): RepairRun {
  return {
    ...run,
    steps: run.steps.map((it, index) =>
      index === step ? { ...it, ...change } : it,
    ),
  };
}

/**
 * The cluster after a successful repair: three stable voters, with the survivor
 * as the leader.
 */
function recovered(inputs: AppInputs, seconds = 10): AppInputs {
  const ids = inputs.pods.map(
    ({ uid }) => (inputs.probes.get(uid) as ConsulProbe).nodeId!,
  );
  const raftServers = ids.map((nodeId, index) => ({
    nodeId,
    node: inputs.pods[index].name,
    address: `${inputs.pods[index].podIP}:8300`,
    voter: true,
    leader: index === 0,
  }));
  const [first] = raftServers;
  const stableSince = later(inputs, -seconds).now;
  const servers = raftServers.map(({ nodeId, voter, leader }) => ({
    ...{ nodeId, voter, leader, healthy: true, stableSince },
  }));
  return inputs.pods.reduce(
    (all, { ordinal }) =>
      withProbe(all, ordinal!, probe => ({
        ...probe,
        leader: first.address,
        raftServers,
        raft: { state: ordinal === 0 ? 'Leader' : 'Follower', term: 4 },
        autopilot: { healthy: true, failureTolerance: 1, servers },
      })),
    inputs,
  );
}

describe('nextMove', () => {
  it.each([
    ['restart in place', onVolume],
    ['save and rebuild', lost],
  ])('begins by saving the data: %s', (_way, inputs) => {
    const run = runOf(inputs);
    expect(run.plan.steps[0].action?.type).toBe('save-data');
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step: 0 });
    // After a crash, the step is repeated.
    const begun = having(run, 0, { startedAt: inputs.now });
    expect(nextMove(begun, inputs)).toEqual({ move: 'do', step: 0 });
  });

  it.each<[string, AppInputs, RegExp]>([
    [
      'a survivor was replaced',
      {
        ...lost,
        pods: lost.pods.map(pod => ({ ...pod, uid: `${pod.uid}-new` })),
      },
      /consul-0 was replaced/,
    ],
    [
      'its container was restarted',
      {
        ...lost,
        pods: lost.pods.map(pod => ({
          ...pod,
          containers: pod.containers.map(it => ({ ...it, containerId: 'new' })),
        })),
      },
      /The container of consul-0 was restarted/,
    ],
    [
      'another StatefulSet has the name',
      { ...lost, statefulSet: { ...lost.statefulSet, uid: 'new' } },
      /deleted and recreated/,
    ],
    [
      'the pod template was changed',
      {
        ...lost,
        statefulSet: {
          ...lost.statefulSet,
          status: { ...lost.statefulSet.status, updateRevision: 'consul-new' },
        },
      },
      /pod template of the StatefulSet was changed/,
    ],
    [
      'there is a leader again',
      withProbe(lost, 0, it => ({ ...it, leader: '10.244.1.9:8300' })),
      /reports a leader/,
    ],
    [
      'the node of a lost server became unreachable',
      {
        ...lost,
        nodes: lost.nodes.map(node => ({ ...node, ready: 'Unknown' })),
      },
      /may still be running/,
    ],
    ['the plan has expired', later(lost, 601), /expired/],
  ])('stops before any change if %s', (_what, inputs, why) => {
    expect(nextMove(runOf(lost), inputs)).toEqual({
      move: 'end',
      state: 'stopped',
      why: expect.stringMatching(why),
    });
  });

  it('waits a while for an unknown precheck, then stops', () => {
    const run = runOf(lost);
    const silent = (seconds: number) =>
      withProbe(later(lost, seconds), 0, it => ({ ...it, at: lost.now }));
    expect(nextMove(run, silent(60))).toMatchObject({ move: 'wait', step: 0 });
    expect(nextMove(run, silent(130))).toMatchObject({
      move: 'end',
      state: 'stopped',
    });
    expect(nextMove(run, undefined, 599_000)).toMatchObject({ move: 'wait' });
    expect(nextMove(run, undefined, 601_000)).toMatchObject({
      move: 'end',
      state: 'stopped',
    });
  });

  it('ends if its app is permanently gone, and lists the leftovers', () => {
    const step = stepOf(runOf(lost), 'delete-pods') + 1;
    const run = { ...runOf(lost, step), isCancelled: true };
    expect(nextMove(run, undefined, 599_000)).toMatchObject({ move: 'wait' });
    expect(nextMove(run, undefined, 601_000)).toEqual({
      move: 'end',
      state: 'needs-person',
      why: expect.stringMatching(
        /StatefulSet was deleted.*Client traffic is still blocked.*consul-rescue is still running with a full copy/,
      ),
    });
  });

  it('says that its task was cancelled', () => {
    const run = { ...runOf(lost), isCancelled: true, isTaskCancelled: true };
    expect(nextMove(run, lost).why).toBe(
      'The repair stopped because its scaffolder task was cancelled.',
    );
  });

  it('rolls back its changes before it stops', () => {
    const run = runOf(lost);
    const deleting = stepOf(run, 'delete-pods');
    const remove = stepOf(run, 'remove-rescue');
    const release = stepOf(run, 'release-clients');
    let cancelled = { ...runOf(lost, deleting), isCancelled: true };
    const why = 'The repair was cancelled.';
    expect(nextMove(cancelled, lost)).toEqual({
      move: 'do',
      step: release,
      why,
    });
    cancelled = { ...cancelled, why };
    for (const step of [release, remove]) {
      // The rollback continues after a crash, and if the cancellation is
      // withdrawn.
      cancelled = having(cancelled, step, { startedAt: lost.now });
      cancelled = { ...cancelled, isCancelled: false };
      expect(nextMove(cancelled, undefined)).toEqual({ move: 'do', step, why });
      cancelled = having(cancelled, step, { outcome: 'done' });
    }
    expect(nextMove(cancelled, lost)).toEqual({
      move: 'end',
      state: 'stopped',
      why,
    });
  });

  it('goes only forward from the point of no return', () => {
    const step = stepOf(runOf(lost), 'delete-pods');
    const begun = having(runOf(lost, step), step, { startedAt: lost.now });
    const gone = { ...later(lost, 5), pods: [] };
    expect(nextMove({ ...begun, isCancelled: true }, gone)).toEqual({
      move: 'do',
      step,
    });
    expect(nextMove(begun, { ...gone, now: later(lost, 700).now })).toEqual({
      move: 'end',
      state: 'needs-person',
      why: expect.stringMatching(
        /Continue manually with step 4 of 11, which may be partly done: Delete all pods.*Client traffic is still blocked.*consul-rescue is still running with a full copy/,
      ),
    });
  });

  it.each([
    ['restart in place', onVolume, 'recover-peers'],
    ['save and rebuild', lost, 'delete-pods'],
  ] as const)(
    'reverts a journaled point of no return without effect if the plan no longer applies: %s',
    (_way, inputs, type) => {
      const step = stepOf(runOf(inputs), type);
      const begun = having(runOf(inputs, step), step, {
        startedAt: inputs.now,
      });
      const soon = later(inputs, 5);
      const back = withProbe(soon, 1, it => ({ ...it, nodeId: LOST_IDS[1] }));
      const why = expect.stringContaining(LOST_IDS[1]);
      expect(nextMove(begun, back, 5_000)).toEqual({
        move: 'take-back',
        step,
        why,
      });
      const open = withProbe(soon, 0, it => ({ ...it, leader: '10.0.0.9:1' }));
      expect(nextMove(begun, open, 5_000)).toMatchObject({
        move: 'take-back',
        step,
      });

      const text = 'The step was rolled back.';
      const notes = [{ at: soon.now, text }];
      let run = having(begun, step, {
        startedAt: undefined,
        outcome: 'failed',
        notes,
      });
      for (let move = nextMove(run, soon); move.move === 'do';) {
        expect(move.step).toBeGreaterThan(step);
        run = having(run, move.step, { startedAt: soon.now, outcome: 'done' });
        run = { ...run, why: move.why };
        move = nextMove(run, soon);
      }
      expect(nextMove(run, soon)).toEqual({
        move: 'end',
        state: 'stopped',
        why: text,
      });
    },
  );

  it('tells an operator to delete peers.json and not continue if the removal fails', () => {
    const step = stepOf(runOf(onVolume), 'recover-peers');
    const run = having(runOf(onVolume, step), step, {
      startedAt: onVolume.now,
    });
    const move = nextMove(run, later(onVolume, 1201), Infinity);
    expect(move).toMatchObject({
      state: 'needs-person',
      why: expect.stringMatching(
        /Do not continue\. Delete raft\/peers.json in consul-0/,
      ),
    });
    expect(move).not.toMatchObject({
      why: expect.stringContaining('manually'),
    });
  });

  it('ends immediately if an excluded server returns', () => {
    const run = runOf(onVolume, stepOf(runOf(onVolume), 'await'));
    const back = withProbe(later(onVolume, 5), 1, probe => ({
      ...probe,
      nodeId: LOST_IDS[1],
    }));
    expect(nextMove(run, back)).toEqual({
      move: 'end',
      state: 'needs-person',
      why: expect.stringContaining(LOST_IDS[1]),
    });
  });

  it('waits for a leader and voters, verifies, and is done', () => {
    const first = stepOf(runOf(onVolume), 'await');
    const after = (steps: number) => runOf(onVolume, first + steps);
    const seen = recovered(later(onVolume, 20));
    expect(nextMove(after(0), later(onVolume, 5))).toMatchObject({
      move: 'wait',
      why: 'There is no leader yet.',
    });
    // Probes from before the restart do not count.
    const before = { ...recovered(onVolume), now: later(onVolume, 5).now };
    expect(nextMove(after(0), before)).toMatchObject({ move: 'wait' });
    expect(nextMove(after(0), seen)).toEqual({
      move: 'pass',
      step: first,
      found: 'consul-0 is the leader.',
    });
    expect(nextMove(after(1), seen)).toEqual({ move: 'do', step: first + 1 });
    expect(nextMove(after(2), seen)).toMatchObject({ move: 'pass' });
    expect(nextMove(after(3), seen)).toEqual({ move: 'do', step: first + 3 });
    expect(nextMove(after(4), seen)).toMatchObject({ state: 'done' });
  });

  it('waits until all servers were stable for the stabilization time', () => {
    const step = stepOf(runOf(onVolume), 'verify');
    const run = runOf(onVolume, step);
    const soon = later(onVolume, 20);
    expect(nextMove(run, recovered(soon, 9))).toMatchObject({
      move: 'wait',
      why: expect.stringContaining('have not been stable for 10 s'),
    });
    expect(nextMove(run, recovered(soon, 10))).toEqual({ move: 'do', step });
    // Stability is measured at the last probe, not at the current time.
    const silent = { ...recovered(soon, 9), now: later(soon, 30).now };
    expect(nextMove(run, silent)).toMatchObject({ move: 'wait' });
  });

  it('is done, and lists the commands for what it could not verify', () => {
    const step = stepOf(runOf(onVolume), 'verify');
    const at = onVolume.now;
    const text = 'Not verified, as no repairToken is set.';
    const run = having(runOf(onVolume, step), step, {
      startedAt: at,
      outcome: 'unfinished',
      notes: [{ at, text }],
    });
    const { commands } = run.plan.steps[step];
    expect(commands.join()).toContain('consul kv export -stale');
    expect(nextMove(run, recovered(later(onVolume, 20)))).toEqual({
      move: 'end',
      state: 'done',
      why: `${text} Run manually: ${commands.join('; ')}`,
    });
  });

  it('does not retry a verification with an unknown outcome indefinitely', () => {
    const step = stepOf(runOf(onVolume), 'verify');
    const at = onVolume.now;
    const text = 'The file of the repairToken cannot be read.';
    const notes = [{ at, text }];
    const run = having(runOf(onVolume, step), step, { startedAt: at, notes });
    const after = (seconds: number) => recovered(later(onVolume, seconds));
    expect(nextMove(run, after(1199))).toEqual({ move: 'do', step });
    // Time in which no backend worked on it does not count.
    expect(nextMove(run, after(1201), 5_000)).toEqual({ move: 'do', step });
    expect(nextMove(run, after(1201))).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining(
        `${text} Continue manually with step 6 of 6`,
      ),
    });
  });

  it('is not done if the servers have different records', () => {
    const step = stepOf(runOf(onVolume), 'verify');
    const at = onVolume.now;
    const text = 'consul-2 has other records than consul-0.';
    const run = having(runOf(onVolume, step), step, {
      startedAt: at,
      outcome: 'failed',
      notes: [{ at, text }],
    });
    expect(nextMove(run, recovered(later(onVolume, 20)))).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining(text),
    });
  });

  it('resumes after an hour in which no backend worked on it', () => {
    const hourLater = later(onVolume, 3600);
    const recover = stepOf(runOf(onVolume), 'recover-peers');
    const run = runOf(onVolume, recover + 1);
    expect(nextMove(run, hourLater, 5_000)).toMatchObject({ move: 'wait' });
    expect(nextMove(run, hourLater, 421_000)).toMatchObject({
      state: 'needs-person',
    });
    const begun = having(runOf(onVolume, recover), recover, {
      startedAt: onVolume.now,
    });
    expect(nextMove(begun, hourLater, 5_000)).toEqual({
      move: 'do',
      step: recover,
    });
  });

  it('hands over to an operator if no leader is elected', () => {
    const run = runOf(onVolume, stepOf(runOf(onVolume), 'await'));
    expect(nextMove(run, later(onVolume, 421))).toMatchObject({
      state: 'needs-person',
      why: expect.stringMatching(/Wait for a leader/),
    });
  });
});
