import { FixtureName, loadFixture } from '../../__fixtures__';
import { RepairGuard } from '../../common';
import { OperationRequest } from './planOperation';
import { planRepair } from './planRepair';

const GHOST = 'ba0b6297-5080-582b-e070-916700525ef2';

const SET = /^kubectl -n common-fixtures get statefulset \S+ -o yaml$/;
const PODS = /^kubectl -n common-fixtures get pods,pvc -o wide$/;
const LEADER = / exec ghost-0 .* consul operator raft list-peers -stale$/;

describe('each precheck of a maintenance operation', () => {
  it.each<
    [FixtureName, OperationRequest, Partial<Record<RepairGuard, RegExp>>]
  >([
    [
      'consul-ghost-peer',
      { repair: 'remove-peer', nodeId: GHOST },
      {
        HasLeader: LEADER,
        GoneForGood: / exec ghost-0 .* consul members -detailed$/,
      },
    ],
    [
      'consul-no-volume',
      { repair: 'restart-pod', ordinal: 1 },
      {
        NobodyElseActs: SET,
        HasLeader: / exec consul-0 .* consul operator raft list-peers -stale$/,
        QuorumKept: / exec consul-0 .* consul operator raft list-peers$/,
        CanStart: PODS,
      },
    ],
    [
      'consul-persistent-healthy',
      { repair: 'refresh-volume', ordinal: 2 },
      {
        HasLeader: / consul operator raft list-peers -stale$/,
        NobodyElseActs: SET,
        OthersHaveData: / consul operator autopilot state$/,
        QuorumKept: / consul operator raft list-peers$/,
        CanStart: PODS,
      },
    ],
    [
      'web-two-identities',
      { repair: 'restart' },
      {
        NobodyElseActs: SET,
        QuorumKept: PODS,
        CanStart: PODS,
      },
    ],
    [
      'web-two-identities',
      { repair: 'scale', replicas: 2 },
      { Applies: /^kubectl -n common-fixtures get pods,pvc -o wide$/ },
    ],
  ])('has a command to check it manually: %s', (name, request, all) => {
    const { guards } = planRepair(loadFixture(name), request)!;
    expect(guards.map(({ guard }) => guard)).toEqual(Object.keys(all));
    for (const { guard, command } of guards) {
      expect(command).toMatch(all[guard]!);
    }
  });

  it('cites the reporting server as evidence about a voter', () => {
    const request = { repair: 'remove-peer', nodeId: GHOST } as const;
    const { guards } = planRepair(loadFixture('consul-ghost-peer'), request)!;
    const { evidence } = guards.find(it => it.guard === 'GoneForGood')!;
    expect(evidence).toEqual([
      {
        object: 'Consul/ghost-0',
        field: '/v1/operator/raft/configuration',
        value: expect.stringContaining(`(${GHOST}), unknown in gossip`),
        at: '2026-12-17T06:44:46Z',
      },
    ]);
  });
});
