import { AppInputs, ConsulMemberFacts, IdentityChange } from '../../common';
import { LOST_AT, quorumLostInputs, withProbe } from '../__testUtils__';
import { planRepair } from '../plan/planRepair';

const inputs = quorumLostInputs();
const [first, second] = inputs.history;
const NODE_ID = '0b5c7a53-5a0e-4c6f-8d3b-1f2a9c4e7d60';

function fenceIn(from: AppInputs) {
  const { guards } = planRepair(from)!;
  return guards.find(({ guard }) => guard === 'LostServersFenced')!;
}

describe('a server known only from gossip', () => {
  function withMember(change: Partial<ConsulMemberFacts> = {}): AppInputs {
    const member: ConsulMemberFacts = {
      name: 'machine-7',
      address: '10.9.0.7',
      port: 8301,
      status: 'failed',
      role: 'server',
      nodeId: NODE_ID,
      ...change,
    };
    return withProbe(inputs, 0, ({ members = [], ...probe }) => ({
      ...probe,
      members: [...members, member],
    }));
  }

  it('may have been a Raft peer, until it is force-left', () => {
    expect(fenceIn(withMember())).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(
        /^machine-7 .* ran in an unknown location.* force-leave it with the command/,
      ),
      command:
        'kubectl -n common-fixtures exec consul-0 -c consul -- consul force-leave machine-7',
    });
    const after = planRepair(withMember({ status: 'left' }))!;
    expect(after.refusedBy).toBeUndefined();
  });

  it('does not block the repair if it is a client or had left Raft', () => {
    expect(fenceIn(withMember({ role: 'client' })).outcome).toBe('pass');
    const end = { lastTerm: 2, lastIndex: 40, ordinal: 0, at: LOST_AT };
    const raft = {
      highest: { ...end, nodeId: NODE_ID },
      servers: [],
      former: [NODE_ID],
    };
    expect(fenceIn({ ...withMember(), raft }).outcome).toBe('pass');
  });
});

describe('a server of the StatefulSet that was never queried', () => {
  /** It ran on a host that is now gone. */
  const unasked = { podUid: 'unasked', nodeName: 'node-9', claimUids: {} };

  /** It replaced the lost server, and was then replaced by the current pod. */
  function between(at: string): IdentityChange[] {
    return [{ ...first, at, to: unasked }, { ...first, from: unasked }, second];
  }

  it('may have joined after the last probe', () => {
    const history = between('2026-11-22T14:35:10Z');
    expect(fenceIn({ ...inputs, history })).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(
        /^consul-1 may still be running on node-9/,
      ),
    });
  });

  it('cannot have joined once there was no leader', () => {
    const history = between('2026-11-22T14:36:00Z');
    expect(fenceIn({ ...inputs, history }).outcome).toBe('pass');
  });

  it('is ignored if a later server with its name was a Raft peer', () => {
    const earlier = { ...first, from: unasked, to: first.from };
    const history = [earlier, first, second];
    expect(fenceIn({ ...inputs, history }).outcome).toBe('pass');
  });
});
