import { annotatedBy } from '../../../lib/__testUtils__/annotatedBy';
import { AppInputs, NodeFacts, NodeLeaseFacts } from '../../../model';
import {
  LOST_AT,
  onEmptyDir,
  quorumLostInputs,
} from '../../__testUtils__/quorumLostInputs';
import { planRepair } from '../../planRepair';
import { nodesToHear } from '../facts/gatherRepairFacts';

const inputs = onEmptyDir(quorumLostInputs());
const LATER = '2026-11-22T14:37:30Z';

function withNode(
  from: AppInputs,
  name: string,
  change: Partial<NodeFacts>,
): AppInputs {
  const nodes = from.nodes.map(node =>
    node.name === name ? { ...node, ...change } : node,
  );
  return { ...from, nodes };
}

function withLease(change: Partial<NodeLeaseFacts>): AppInputs {
  const nodeLeases = inputs.nodeLeases!.map(lease =>
    lease.node === 'node-2' ? { ...lease, ...change } : lease,
  );
  return { ...inputs, nodeLeases };
}

function fenceIn(from: AppInputs) {
  const { guards } = planRepair(from)!;
  return guards.find(({ guard }) => guard === 'LostServersFenced')!;
}

/** Somebody types what the guard asks for. */
function saidOff(from: AppInputs, who?: string): AppInputs {
  const annotations = annotatedBy(fenceIn(from).command!, who);
  return { ...from, statefulSet: { ...from.statefulSet, annotations } };
}

describe('a node that is ready', () => {
  it('has ended a server only once its kubelet renewed its Lease late enough', () => {
    expect(nodesToHear(inputs).sort()).toEqual(['node-1', 'node-2']);
    expect(fenceIn(inputs).outcome).toBe('pass');
    expect(fenceIn(withLease({ renewedAt: LOST_AT }))).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(
        /may still run on node-2, whose kubelet has not been heard of since/,
      ),
    });
    expect(fenceIn(withLease({ renewedAt: inputs.now }))).toMatchObject({
      outcome: 'pass',
    });
  });

  it('has to hear of the deletion first where its kubelet was silent until now', () => {
    expect(fenceIn(withLease({ resumedAt: LATER }))).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringContaining('in 50 s it is certain'),
    });
  });

  it('has to hear of the deletion first where it came back with a clock that is slow', () => {
    const aheadMs = -300_000;
    const back = new Date(Date.parse(LATER) + aheadMs).toISOString();
    const slow = withNode(withLease({ aheadMs }), 'node-2', {
      readySince: back,
    });
    expect(fenceIn(slow)).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringContaining('in 50 s it is certain'),
    });
  });

  it('proves nothing where its Lease cannot be read', () => {
    const unknown = 'the right is missing';
    const { nodeLeases, ...unread } = inputs;
    expect(fenceIn(unread).outcome).toBe('unknown');
    expect(fenceIn(withLease({ renewedAt: undefined, unknown }))).toMatchObject(
      { outcome: 'unknown', sentence: expect.stringContaining(unknown) },
    );
  });
});

describe('the word of a person that a machine is off', () => {
  const cut = withNode(inputs, 'node-2', {
    ready: 'Unknown',
    readySince: LOST_AT,
  });

  it('names who said it, and is of one outage alone', () => {
    const said = saidOff(cut, 'ada');
    expect(fenceIn(said)).toMatchObject({
      outcome: 'pass',
      sentence: expect.stringContaining('by the word of ada'),
    });
    const back = withNode(said, 'node-2', { ready: 'True', readySince: LATER });
    expect(fenceIn(back).outcome).toBe('unknown');
    const cutAgain = withNode(said, 'node-2', { readySince: LATER });
    expect(fenceIn(cutAgain)).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringContaining('may still run on node-2'),
    });
    expect(fenceIn(saidOff(cutAgain)).outcome).toBe('pass');
  });

  it('is no word without a name', () => {
    expect(fenceIn(saidOff(cut, '')).outcome).toBe('fail');
  });

  it('is of the pod that it ran where Kubernetes has no such node any more', () => {
    const nodes = inputs.nodes.filter(({ name }) => name !== 'node-2');
    const said = saidOff({ ...inputs, nodes });
    expect(fenceIn(said).outcome).toBe('pass');
    const history = said.history.map(change => ({
      ...change,
      from: { ...change.from, podUid: `later-${change.ordinal}` },
    }));
    expect(fenceIn({ ...said, history }).outcome).toBe('fail');
  });

  it('is kept of another pod on the same machine that is gone', () => {
    const lost = inputs.history.map(({ from, ...change }) => ({
      ...change,
      from: { ...from, nodeName: 'node-9' },
    }));
    const first = saidOff({ ...inputs, history: lost });
    expect(fenceIn(first).outcome).toBe('fail');
    expect(fenceIn(saidOff(first)).outcome).toBe('pass');
  });

  it('is kept beside the next one, as long as it holds', () => {
    const lost = { ready: 'Unknown', readySince: LOST_AT } as const;
    const first = saidOff(withNode(cut, 'node-1', lost));
    expect(fenceIn(first).outcome).toBe('fail');
    expect(fenceIn(saidOff(first)).outcome).toBe('pass');
    const [[key, word]] = Object.entries(first.statefulSet.annotations);
    const [node] = word.split('@');
    const back = withNode(first, node, { ready: 'True' });
    const [next] = Object.entries(saidOff(back).statefulSet.annotations);
    expect(next).toEqual([key, expect.not.stringContaining(node)]);
  });
});
