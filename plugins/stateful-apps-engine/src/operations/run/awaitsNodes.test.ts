import { loadFixture } from '../../__fixtures__';
import { ago, makePending, report } from '../../__testUtils__/waits';
import { ANNOTATION_MACHINES_OFF } from '../../common';
import { assessWithClock } from '../../status/assessApp';
import { onEmptyDir, quorumLostInputs, runOf } from '../__testUtils__';
import { withOperation } from '../status/withOperation';
import { joinStep } from '../steps/progress';
import { nextMove } from './nextMove';

const HOURS = 5 * 3600;
const NO_NODE =
  "0/3 nodes are available: 1 node(s) didn't match pod anti-affinity rules.";
const LOST = {
  'in place': () => onEmptyDir(quorumLostInputs()),
  rebuild: quorumLostInputs,
};

/** A repair that has waited for hours for a follower's pod. Notes are given in seconds ago. */
function waiting({ message = NO_NODE, notes = [HOURS], lost = 'in place' }) {
  const inputs = loadFixture('consul-healthy');
  const { ordinal } = inputs.pods.find(
    it => inputs.probes.get(it.uid).raft.state !== 'Leader',
  );
  const pod = makePending(inputs, ordinal, message ? HOURS : 5, message);
  const before = LOST[lost]();
  const step = joinStep(runOf(before).plan);
  const run = { ...runOf(before, step), setUid: inputs.statefulSet.uid };
  const at = ago(inputs, HOURS);
  run.approvedAt = at;
  for (const it of run.steps.slice(0, step))
    Object.assign(it, { startedAt: at, endedAt: at });
  run.steps[step] = {
    startedAt: at,
    notes: notes.map((seconds, index) => ({
      at: ago(inputs, seconds),
      text: 'A note.',
      ...(index === 0 && { code: 'obstacle' }),
    })),
  };
  return { inputs, run, pod };
}

const statusOf = ({ inputs, run }) =>
  withOperation(assessWithClock(inputs, 1), { latest: run }).verdict;

describe('a quorum repair that lacks nodes', () => {
  it.each(Object.keys(LOST))('has no time limit: %s', lost => {
    const { inputs, run } = waiting({ lost, notes: [] });
    expect(nextMove(run, inputs)).toMatchObject({
      move: 'wait',
      isOpenEnded: true,
    });
  });

  it("shows the pod's status, and is not overdue", () => {
    const { reason, sentence } = statusOf(waiting({}));
    expect(reason).toBe('PendingByAntiAffinity');
    expect(sentence).not.toMatch(/overdue/);
  });

  it('stops waiting on request', () => {
    const { inputs, run } = waiting({});
    const cancelled = { ...run, isCancelled: true, why: 'Waiting.' };
    expect(nextMove(cancelled, inputs, 0).why).toMatch(/wait was cancelled/);
  });

  it.each([
    [[HOURS], 'wait'],
    [[HOURS, 9 * 60], 'wait'],
    [[HOURS, 11 * 60], 'end'],
  ])('counts its limit from the nodes: notes %j, %s', (notes, move) => {
    const { inputs, run } = waiting({ message: '', notes });
    const next = nextMove(run, inputs);
    expect(next.move).toBe(move);
    expect(next).not.toHaveProperty('isOpenEnded');
  });

  it('does not stall the status once the nodes are there', () => {
    expect(statusOf(waiting({ message: '' })).state).toBe('healing');
  });

  it('leaves the wait to an autoscaler that has announced a node', () => {
    const { inputs, run, pod } = waiting({ notes: [] });
    report(inputs, pod, 'TriggeredScaleUp', '', 60);
    expect(nextMove(run, inputs)).not.toHaveProperty('isOpenEnded');
  });

  it('has its limit again without a leader', () => {
    const { inputs, run } = waiting({ notes: [HOURS, 11 * 60] });
    inputs.probes.clear();
    expect(nextMove(run, inputs).move).toBe('end');
  });
});

describe('a pod without a node', () => {
  it('asks for a missing host only if none was given up', () => {
    const advice = change => {
      const state = waiting({});
      change(state.inputs);
      return statusOf(state).next.sentence;
    };
    const NEW = /^Add a new node\. Wipe/;
    expect(advice(() => {})).toMatch(/bring back a missing one/);
    expect(advice(it => (it.leftOut = ['lost']))).toMatch(NEW);
    expect(
      advice(({ statefulSet: { annotations } }) => {
        annotations[ANNOTATION_MACHINES_OFF] = 'deleted@outage by ada';
      }),
    ).toMatch(NEW);
  });
});
