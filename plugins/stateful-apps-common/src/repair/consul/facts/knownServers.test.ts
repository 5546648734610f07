import { AppInputs, ConsulMemberFacts, IdentityChange } from '../../../model';
import { LOST_AT, quorumLostInputs, withProbe } from '../../__testUtils__';
import { planRepair } from '../../planRepair';

const inputs = quorumLostInputs();
const [first, second] = inputs.history;
const NODE_ID = '0b5c7a53-5a0e-4c6f-8d3b-1f2a9c4e7d60';

function fenceIn(from: AppInputs) {
  const { guards } = planRepair(from)!;
  return guards.find(({ guard }) => guard === 'LostServersFenced')!;
}

describe('a server that only gossip tells of', () => {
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

  it('may have been in raft, until a person has it leave', () => {
    expect(fenceIn(withMember())).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(
        /^machine-7 .* ran where nobody has seen it.* have it leave by the command/,
      ),
      command:
        'kubectl -n common-fixtures exec consul-0 -c consul -- consul force-leave machine-7',
    });
    const after = planRepair(withMember({ status: 'left' }))!;
    expect(after.refusedBy).toBeUndefined();
  });

  it('holds up nothing where it is a client, or had left raft before', () => {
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

describe('a server of the set that was never asked', () => {
  /** It ran on a machine that is gone by now. */
  const unasked = { podUid: 'unasked', nodeName: 'node-9', claimUids: {} };

  /** It took the place of the lost server, and the pod of now its own. */
  function between(at: string): IdentityChange[] {
    return [{ ...first, at, to: unasked }, { ...first, from: unasked }, second];
  }

  it('may have joined after anybody was last asked', () => {
    const history = between('2026-11-22T14:35:10Z');
    expect(fenceIn({ ...inputs, history })).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(/^consul-1 may still run on node-9/),
    });
  });

  it('cannot have joined once there was no leader', () => {
    const history = between('2026-11-22T14:36:00Z');
    expect(fenceIn({ ...inputs, history }).outcome).toBe('pass');
  });

  it('is of the past where a later one of its name was in raft', () => {
    const earlier = { ...first, from: unasked, to: first.from };
    const history = [earlier, first, second];
    expect(fenceIn({ ...inputs, history }).outcome).toBe('pass');
  });
});
