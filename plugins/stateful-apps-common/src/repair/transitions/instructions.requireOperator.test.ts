import { ConsulProbe, RepairRun } from '../../model';
import {
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  runOf,
  withProbe,
} from '../__testUtils__';
import { nextMove } from '../nextMove';

const lost = onEmptyDir(quorumLostInputs());
const step = runOf(lost).plan.steps.findIndex(
  ({ action }) => action?.type === 'recover-peers',
);

/** The survivor was told that it is all there is, and nobody knows whether it heard. */
function told(outcome?: 'failed' | 'done'): RepairRun {
  const run = runOf(lost, step + 1);
  const steps = run.steps.map((it, index) =>
    index === step ? { ...it, outcome } : it,
  );
  return { ...run, steps };
}

describe('a survivor that has started again since it was told that it is all there is', () => {
  const [first, ...others] = lost.pods;
  const inputs = { ...lost, pods: [{ ...first, uid: 'next' }, ...others] };

  it('may lead, and that is looked at also where the step has failed', () => {
    expect(nextMove(told('failed'), inputs)).toMatchObject({
      move: 'pass',
      step,
    });
  });

  it('is not told again by a person who has not looked for a leader', () => {
    const returned = withProbe(inputs, 1, probe => ({
      ...probe,
      nodeId: LOST_IDS[1],
    }));
    expect(nextMove(told(), returned)).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining('with step 3 of 6: Wait for a leader.'),
    });
  });
});

describe('two servers of which one has not started again since they were told', () => {
  const [first, second, ...others] = lost.pods;

  /** Both were told, and the step has failed, or was passed since. */
  function toldBoth(outcome: 'failed' | 'done' = 'failed'): RepairRun {
    const run = told(outcome);
    const { action } = run.plan.steps[step];
    if (action?.type !== 'recover-peers') throw new Error('It is another way.');
    const [pin] = action.servers;
    const { nodeId = '' } = lost.probes.get(second.uid) as ConsulProbe;
    const { containerId = '' } = second.containers.find(
      ({ name }) => name === pin.container,
    )!;
    const { name: pod, uid: podUid } = second;
    action.servers.push({ ...pin, pod, podUid, containerId, nodeId });
    return run;
  }

  it('are left to a person, who is told where a peers.json may still lie', () => {
    const next = { ...first, uid: 'next' };
    const inputs = { ...lost, pods: [next, second, ...others] };
    expect(nextMove(toldBoth(), inputs)).toEqual({
      move: 'end',
      state: 'needs-person',
      why: expect.stringContaining(
        'The file raft/peers.json may still lie in consul-1: delete it',
      ),
    });
  });

  describe('and that is the best one', () => {
    const next = { ...second, uid: 'next' };
    const inputs = { ...lost, pods: [first, next, ...others] };
    const file = 'The file raft/peers.json may still lie in consul-0';

    it('wait for it, as it leads once it starts again', () => {
      expect(nextMove(toldBoth(), inputs)).toEqual({
        move: 'pass',
        step,
        found:
          'consul-0 leads once it starts again. Whether it does is seen next.',
      });
    });

    it('keep the file by which it leads, also once that took too long', () => {
      const now = new Date(Date.parse(lost.now) + 421_000).toISOString();
      const move = nextMove(toldBoth('done'), { ...inputs, now });
      expect(move).toMatchObject({
        state: 'needs-person',
        why: expect.stringContaining(`${file}: leave it there`),
      });
      expect(move).not.toMatchObject({ why: expect.stringMatching(/delete/) });
    });

    it('lose the file where a server is back that was left out', () => {
      const returned = withProbe(inputs, 2, probe => ({
        ...probe,
        nodeId: LOST_IDS[2],
      }));
      for (const outcome of ['failed', 'done'] as const) {
        expect(nextMove(toldBoth(outcome), returned)).toMatchObject({
          state: 'needs-person',
          why: expect.stringContaining(`${file}: delete it`),
        });
      }
    });
  });

  it('go on once both have', () => {
    const pods = [first, second].map(pod => ({
      ...pod,
      uid: `${pod.uid}-new`,
    }));
    const inputs = { ...lost, pods: [...pods, ...others] };
    expect(nextMove(toldBoth(), inputs)).toMatchObject({ move: 'pass', step });
  });
});
