import { ConsulProbe, RepairRun } from '../../common';
import {
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  runOf,
  withProbe,
} from '../__testUtils__';
import { nextMove } from './nextMove';

const lost = onEmptyDir(quorumLostInputs());
const step = runOf(lost).plan.steps.findIndex(
  ({ action }) => action?.type === 'recover-peers',
);

/** A run whose `peers.json` step has started, with this outcome. */
function recovering(outcome?: 'failed' | 'done'): RepairRun {
  const run = runOf(lost, step + 1);
  const steps = run.steps.map((it, index) =>
    index === step ? { ...it, outcome } : it,
  );
  return { ...run, steps };
}

describe('a survivor that has restarted since it got peers.json', () => {
  const [first, ...others] = lost.pods;
  const inputs = { ...lost, pods: [{ ...first, uid: 'next' }, ...others] };

  it('may be the leader, which is checked even if the step failed', () => {
    expect(nextMove(recovering('failed'), inputs)).toMatchObject({
      move: 'pass',
      step,
    });
  });

  it('is not recovered again before an operator has checked for a leader', () => {
    const returned = withProbe(inputs, 1, probe => ({
      ...probe,
      nodeId: LOST_IDS[1],
    }));
    expect(nextMove(recovering(), returned)).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining('with step 3 of 6: Wait for a leader.'),
    });
  });
});

describe('two servers, one of which has not restarted since it got peers.json', () => {
  const [first, second, ...others] = lost.pods;

  /** Both got the file, and the step then failed or passed. */
  function recoveringBoth(outcome: 'failed' | 'done' = 'failed'): RepairRun {
    const run = recovering(outcome);
    const { action } = run.plan.steps[step];
    if (action?.type !== 'recover-peers') throw new Error('The step failed.');
    const [pin] = action.servers;
    const { nodeId = '' } = lost.probes.get(second.uid) as ConsulProbe;
    const { containerId = '' } = second.containers.find(
      ({ name }) => name === pin.container,
    )!;
    const { name: pod, uid: podUid } = second;
    action.servers.push({ ...pin, pod, podUid, containerId, nodeId });
    return run;
  }

  it('are handed to an operator, with the location of the leftover peers.json', () => {
    const next = { ...first, uid: 'next' };
    const inputs = { ...lost, pods: [next, second, ...others] };
    expect(nextMove(recoveringBoth(), inputs)).toEqual({
      move: 'end',
      state: 'needs-person',
      why: expect.stringContaining(
        'The file raft/peers.json may still exist in consul-1: delete it',
      ),
    });
  });

  describe('if that is the best survivor', () => {
    const next = { ...second, uid: 'next' };
    const inputs = { ...lost, pods: [first, next, ...others] };
    const file = 'The file raft/peers.json may still exist in consul-0';

    it('wait for it, because it becomes the leader when it restarts', () => {
      expect(nextMove(recoveringBoth(), inputs)).toEqual({
        move: 'pass',
        step,
        found:
          'consul-0 becomes the leader when it restarts. The next step checks that.',
      });
    });

    it('keep its peers.json, even after a timeout', () => {
      const now = new Date(Date.parse(lost.now) + 421_000).toISOString();
      const move = nextMove(recoveringBoth('done'), { ...inputs, now });
      expect(move).toMatchObject({
        state: 'needs-person',
        why: expect.stringContaining(`${file}: keep it`),
      });
      expect(move).not.toMatchObject({ why: expect.stringMatching(/delete/) });
    });

    it('must delete its peers.json if an excluded server has returned', () => {
      const returned = withProbe(inputs, 2, probe => ({
        ...probe,
        nodeId: LOST_IDS[2],
      }));
      for (const outcome of ['failed', 'done'] as const) {
        expect(nextMove(recoveringBoth(outcome), returned)).toMatchObject({
          state: 'needs-person',
          why: expect.stringContaining(`${file}: delete it`),
        });
      }
    });
  });

  it('continue once both have restarted', () => {
    const pods = [first, second].map(pod => ({
      ...pod,
      uid: `${pod.uid}-new`,
    }));
    const inputs = { ...lost, pods: [...pods, ...others] };
    expect(nextMove(recoveringBoth(), inputs)).toMatchObject({
      move: 'pass',
      step,
    });
  });
});
