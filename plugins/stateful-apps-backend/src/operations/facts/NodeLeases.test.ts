import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { planRepair } from '@stateful-apps/engine/operations';
import { onEmptyDir, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { PlanInputs } from '../../status/PlanInputs';
import { loadFacts } from './loadFacts';
import { NodeLeases } from './NodeLeases';

const { nodeLeases: _, ...inputs } = onEmptyDir(quorumLostInputs());
const CUT = '2026-11-22T14:35:00Z';
const quorum = { repair: 'quorum' } as const;

/** A Lease that was renewed by a node whose clock is wrong. */
const leaseOf = (time: string) => ({
  metadata: {
    managedFields: [
      { manager: 'someone', time: '2026-11-22T20:00:00Z' },
      {
        manager: 'kubelet',
        time,
        fieldsV1: { 'f:spec': { 'f:renewTime': {} } },
      },
    ],
  },
  spec: { leaseDurationSeconds: 40, renewTime: '2026-11-22T20:00:00.000000Z' },
});

describe('NodeLeases', () => {
  const clock = new ManualClock();
  let answer: (node: string) => unknown;
  let asked: string[];
  let leases: PlanInputs;

  beforeEach(() => {
    asked = [];
    const nodeLease = async (_cluster: string, node: string) => {
      asked.push(node);
      return answer(node);
    };
    const reader = new NodeLeases({ gateway: { nodeLease }, clock });
    leases = loadFacts({ nodeLeases: it => reader.read(it) });
  });

  const fence = async (seen: AppInputs = inputs) => {
    const { guards } = planRepair(await leases.addTo(seen, quorum))!;
    return guards.find(({ guard }) => guard === 'LostServersFenced')!;
  };

  it('are read for the nodes of lost servers in a quorum repair', async () => {
    answer = () => leaseOf(inputs.now);
    expect((await fence()).outcome).toBe('pass');
    expect(asked.sort()).toEqual(['node-1', 'node-2']);
    const request = { repair: 'restart' } as const;
    expect(await leases.addTo(inputs, request)).toEqual(inputs);
    expect(asked).toHaveLength(2);
  });

  it("use the API server's clock, not the node's", async () => {
    answer = () => leaseOf(CUT);
    expect((await fence()).outcome).toBe('fail');
  });

  it.each<[unknown, RegExp]>([
    [
      new GatewayError('forbidden', 'leases is forbidden'),
      /missing verb get on leases in namespace kube-node-lease.*connect\.mjs --cluster/,
    ],
    [new GatewayError('timeout', 'No answer.'), /cannot be read: No answer\.$/],
    [undefined, /no Lease in kube-node-lease shows/],
    [{ metadata: {}, spec: {} }, /no Lease in kube-node-lease shows/],
  ])('prove nothing if they cannot be read: %s', async (found, words) => {
    answer = () => {
      if (found instanceof Error) throw found;
      return found;
    };
    expect(await fence()).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringMatching(words),
    });
  });

  it('record when a silent kubelet resumed its renewals', async () => {
    answer = () => leaseOf(CUT);
    await fence();
    await clock.advance(41_000);
    await fence();
    answer = () => leaseOf(inputs.now);
    expect((await fence()).outcome).toBe('unknown');
    await clock.advance(81_000);
    answer = () => leaseOf('2026-11-22T14:39:21Z');
    expect((await fence()).outcome).toBe('pass');
  });
});
