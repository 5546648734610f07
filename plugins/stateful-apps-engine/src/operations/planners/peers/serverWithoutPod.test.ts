import { RepairGuard } from '../../../common';
import { replacePods } from '../../../status/__testUtils__/replacePods';
import { OperationRequest } from '../../plan/planOperation';
import { planRepair } from '../../plan/planRepair';

const inputs = replacePods([1], 120);
const [{ from }] = inputs.history;

describe('a server that keeps running without its pod', () => {
  it.each<[string, OperationRequest, RepairGuard, RegExp]>([
    [
      'removed from Raft',
      { repair: 'remove-peer', nodeId: from.nodeId! },
      'GoneForGood',
      /is alive/,
    ],
    [
      'relied on while another one restarts',
      { repair: 'restart-pod', ordinal: 2 },
      'QuorumKept',
      /is unknown/,
    ],
  ])('is not %s', (_, request, guard, words) => {
    const plan = planRepair(inputs, request)!;
    expect(plan.refusedBy).toBe(guard);
    expect(plan.guards.find(it => it.guard === guard)?.sentence).toMatch(words);
  });
});
