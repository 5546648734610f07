import { allNew, oneLeft } from '../../__testUtils__/rejectedTokens';
import { createContext } from '../createContext';
import { hasStartedOver, recordsOf } from './recordedServers';

function ofFirst(query, inputs) {
  const context = createContext({ ...inputs });
  return query(context, context.slots[0]);
}

const withoutHistory = inputs => ({ ...inputs, history: [], incarnations: {} });
const sameClaims = inputs =>
  ofFirst(recordsOf, inputs).map(it => it.hasSameClaim);

describe("a replica's recorded servers", () => {
  it('are found in its history, whatever their names', () => {
    const inputs = oneLeft();
    for (const server of inputs.raft.servers) server.node = 'renamed';
    expect(sameClaims(inputs)).toEqual([true]);
  });

  it('are found by name, which does not identify a PVC', () => {
    expect(sameClaims(withoutHistory(oneLeft()))).toStrictEqual([undefined]);
  });

  it.each(['abc', 'cba'])(
    'are found in the lineage, with the current PVC first: %s',
    order => {
      const inputs = withoutHistory(oneLeft());
      inputs.raft.servers = [...order].map(it => ({ nodeId: it, node: it }));
      inputs.lineage = {
        servers: [
          { nodeId: 'a', ordinal: 0, claim: { uid: 'former' } },
          { nodeId: 'b', ordinal: 0, claim: inputs.claims[0] },
          { nodeId: 'c', ordinal: 1, claim: inputs.claims[1] },
        ],
      };
      expect(sameClaims(inputs)).toEqual([true, false]);
    },
  );

  it('identify no PVC without a live watch', () => {
    const inputs = oneLeft();
    inputs.freshness = inputs.freshness.map(it => ({ ...it, state: 'stale' }));
    expect(sameClaims(inputs)).toStrictEqual([undefined]);
  });
});

describe('a replica has started over', () => {
  it('if its unrecorded PVC is newer than the record', () => {
    const inputs = withoutHistory(allNew());
    expect(ofFirst(hasStartedOver, inputs)).toBe(true);
    inputs.raft.highest.at = inputs.now;
    expect(ofFirst(hasStartedOver, inputs)).toBe(false);
  });

  it('if its new PVC is pending', () => {
    const inputs = allNew();
    Object.assign(inputs.claims[0], {
      phase: 'Pending',
      volumeName: undefined,
    });
    expect(ofFirst(hasStartedOver, inputs)).toBe(true);
  });

  it('without a PVC only after a reported loss', () => {
    const inputs = { ...allNew(), claims: [] };
    expect(ofFirst(hasStartedOver, inputs)).toBe(false);
    inputs.previous.verdict.reason = 'AllLost';
    expect(ofFirst(hasStartedOver, inputs)).toBe(true);
  });
});
