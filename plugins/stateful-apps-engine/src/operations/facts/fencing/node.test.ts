import { annotatedBy } from '../../../__testUtils__/annotatedBy';
import { AppInputs, NodeFacts, NodeLeaseFacts } from '../../../common';
import { nextHistory } from '../../../status/history/history';
import {
  LOST_AT,
  onEmptyDir,
  quorumLostInputs,
} from '../../__testUtils__/quorumLostInputs';
import { planRepair } from '../../plan/planRepair';
import { nodesToHear } from '../gatherRepairFacts';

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

/** Runs the precheck's confirmation command. */
function confirmOff(from: AppInputs, who?: string): AppInputs {
  const annotations = annotatedBy(fenceIn(from).command!, who);
  return { ...from, statefulSet: { ...from.statefulSet, annotations } };
}

describe('a node that is ready', () => {
  it('counts a server as stopped only after a late enough Lease renewal', () => {
    expect(nodesToHear(inputs).sort()).toEqual(['node-1', 'node-2']);
    expect(fenceIn(inputs).outcome).toBe('pass');
    expect(fenceIn(withLease({ renewedAt: LOST_AT }))).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(
        /may still be running on node-2\. .* its kubelet has been silent since/,
      ),
    });
    expect(fenceIn(withLease({ renewedAt: inputs.now }))).toMatchObject({
      outcome: 'pass',
    });
  });

  it('waits for a kubelet that was silent until now to see the deletion', () => {
    expect(fenceIn(withLease({ resumedAt: LATER }))).toMatchObject({
      outcome: 'unknown',
      passesAt: '2026-11-22T14:38:55.000Z',
    });
  });

  it('waits for the kubelet of a returned node with a slow clock', () => {
    const aheadMs = -300_000;
    const back = new Date(Date.parse(LATER) + aheadMs).toISOString();
    const slow = withNode(withLease({ aheadMs }), 'node-2', {
      readySince: back,
    });
    expect(fenceIn(slow)).toMatchObject({
      outcome: 'unknown',
      passesAt: '2026-11-22T14:38:55.000Z',
    });
  });

  it('proves nothing if its Lease cannot be read', () => {
    const unknown = 'permission denied';
    const { nodeLeases, ...unread } = inputs;
    expect(fenceIn(unread).outcome).toBe('unknown');
    expect(fenceIn(withLease({ renewedAt: undefined, unknown }))).toMatchObject(
      { outcome: 'unknown', sentence: expect.stringContaining(unknown) },
    );
  });
});

describe('a host-off confirmation', () => {
  const cut = withNode(inputs, 'node-2', {
    ready: 'Unknown',
    readySince: LOST_AT,
  });

  it('names the user, and covers only one outage', () => {
    const said = confirmOff(cut, 'ada');
    expect(fenceIn(said)).toMatchObject({
      outcome: 'pass',
      sentence: expect.stringContaining('ada confirmed is permanently off'),
    });
    const back = withNode(said, 'node-2', { ready: 'True', readySince: LATER });
    expect(fenceIn(back).outcome).toBe('unknown');
    const cutAgain = withNode(said, 'node-2', { readySince: LATER });
    expect(fenceIn(cutAgain)).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringContaining('may still be running on node-2'),
    });
    expect(fenceIn(confirmOff(cutAgain)).outcome).toBe('pass');
  });

  it('is invalid without a name', () => {
    expect(fenceIn(confirmOff(cut, '')).outcome).toBe('fail');
  });

  it('refers to the pod if the Node was deleted', () => {
    const nodes = inputs.nodes.filter(({ name }) => name !== 'node-2');
    const said = confirmOff({ ...inputs, nodes });
    expect(fenceIn(said).outcome).toBe('pass');
    const history = said.history.map(change => ({
      ...change,
      from: { ...change.from, podUid: `later-${change.ordinal}` },
    }));
    expect(fenceIn({ ...said, history }).outcome).toBe('fail');
  });

  it('covers every pod of a deleted node at once', () => {
    const history = inputs.history.map(({ from, ...change }) => ({
      ...change,
      from: { ...from, nodeName: 'node-9' },
    }));
    const lost = { ...inputs, history };
    expect(fenceIn(lost).hosts).toHaveLength(2);
    expect(fenceIn(confirmOff(lost)).outcome).toBe('pass');
  });

  it('is kept with the next confirmation while it is valid', () => {
    const lost = { ready: 'Unknown', readySince: LOST_AT } as const;
    const second = withNode(confirmOff(cut), 'node-1', lost);
    expect(fenceIn(second).hosts).toEqual([
      { id: `node-1@${LOST_AT}`, node: 'node-1' },
    ]);
    expect(fenceIn(confirmOff(second)).outcome).toBe('pass');
    const back = withNode(second, 'node-2', { ready: 'True' });
    expect(Object.values(confirmOff(back).statefulSet.annotations)).toEqual([
      `node-1@${LOST_AT} by ada`,
    ]);
  });

  it('names the instance that ran each pod, after its Node is deleted', () => {
    const nodes = inputs.nodes.map(it => ({
      ...it,
      providerId: `aws:///eu-west-1a/i-${it.name}`,
    }));
    const seen = nextHistory({}, { ...inputs, nodes }).incarnations;
    const gone = {
      ...inputs,
      nodes: nodes.filter(it => it.name === inputs.pods[0].nodeName),
    };
    const { incarnations } = nextHistory(seen, gone);
    const history = inputs.history.map(({ from, ...change }) => {
      const { providerId } = Object.values(incarnations).find(
        it => it.nodeName === from.nodeName,
      )!;
      return { ...change, from: { ...from, providerId } };
    });
    const { outcome, hosts } = fenceIn({ ...gone, history });
    expect(outcome).toBe('fail');
    expect(hosts!.map(it => it.providerId).sort()).toEqual([
      'aws:///eu-west-1a/i-node-1',
      'aws:///eu-west-1a/i-node-2',
    ]);
  });
});
