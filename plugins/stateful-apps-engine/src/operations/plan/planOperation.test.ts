import { FixtureName, loadFixture } from '../../__fixtures__';
import {
  AppInputs,
  ConsulProbe,
  RepairAction,
  RepairGuard,
} from '../../common';
import { OperationRequest } from './planOperation';
import { planRepair } from './planRepair';

/** A summary of the plan's actions. */
function actions(inputs: AppInputs, request: OperationRequest): string[] {
  return planRepair(inputs, request)!.steps.map(({ action, commands }) => {
    expect(commands.length).toBeGreaterThan(0);
    return describe_(action!);
  });
}

function describe_(action: RepairAction): string {
  switch (action.type) {
    case 'await':
      return `await ${action.until}`;
    case 'delete-pods':
      return `${action.gracePeriodSeconds === 0 ? 'force ' : ''}delete ${action.pods.map(({ pod }) => pod).join(' ')}`;
    case 'delete-claim':
      return `delete claim ${action.claim}`;
    case 'change-set':
      return `change ${JSON.stringify(action.change)}`;
    case 'transfer-leader':
      return `transfer from ${action.server.pod} to ${action.toPod}`;
    case 'remove-peer':
      return `remove-peer at ${action.server.pod}`;
    case 'force-leave':
      return `force-leave ${action.member}`;
    default:
      return action.type;
  }
}

function withLostClaim(inputs: AppInputs, name: string): AppInputs {
  const claims = inputs.claims.map(claim =>
    claim.name === name ? { ...claim, phase: 'Lost' as const } : claim,
  );
  return { ...inputs, claims };
}

function withoutVolumeOf(inputs: AppInputs, name: string): AppInputs {
  const persistentVolumes = inputs.persistentVolumes.filter(
    ({ claim }) => claim?.name !== name,
  );
  return { ...inputs, persistentVolumes };
}

function withoutLogs(inputs: AppInputs): AppInputs {
  const probes = [...inputs.probes].map(
    ([uid, probe]) => [uid, { ...probe, raft: undefined }] as const,
  );
  return { ...inputs, probes: new Map(probes) };
}

const GHOST = 'ba0b6297-5080-582b-e070-916700525ef2';

describe('maintenance operations', () => {
  it.each<[FixtureName, OperationRequest, string[]]>([
    [
      'consul-ghost-peer',
      { repair: 'remove-peer', nodeId: GHOST },
      ['remove-peer at ghost-0', 'await leader'],
    ],
    [
      'consul-one-lost-healing',
      { repair: 'force-leave', member: 'consul-headless-2' },
      ['force-leave consul-headless-2', 'await leader'],
    ],
    [
      'consul-no-volume',
      { repair: 'restart-pod', ordinal: 1 },
      ['delete consul-1', 'await voters'],
    ],
    [
      'consul-no-volume',
      { repair: 'restart-pod', ordinal: 0 },
      [
        'transfer from consul-0 to consul-1',
        'await leader',
        'delete consul-0',
        'await voters',
      ],
    ],
    [
      'web-two-identities',
      { repair: 'restart-pod', ordinal: 1 },
      ['delete web-1', 'await ready'],
    ],
    [
      'consul-persistent-healthy',
      { repair: 'refresh-volume', ordinal: 2 },
      [
        'save-snapshot',
        'delete claim data-consul-persistent-2',
        'delete consul-persistent-2',
        'await voters',
      ],
    ],
    [
      'rollout-stuck-after-rollback',
      { repair: 'free-rollout' },
      ['delete update-2', 'await ready'],
    ],
    [
      'rollout-stuck',
      { repair: 'roll-back' },
      [
        'change {"revision":"update-6f69dbf9d4"}',
        'delete update-2',
        'await ready',
      ],
    ],
    [
      'web-two-identities',
      { repair: 'restart' },
      [
        'change {"restartedAt":"2026-11-22T14:34:25.466Z","from":"web-5f7b4c78cd"}',
        'await ready',
      ],
    ],
    [
      'consul-no-volume',
      { repair: 'restart' },
      [
        'delete consul-2',
        'await voters',
        'delete consul-1',
        'await voters',
        'transfer from consul-0 to consul-1',
        'await leader',
        'delete consul-0',
        'await voters',
      ],
    ],
    [
      'consul-persistent-healthy',
      { repair: 'restart' },
      [
        'delete consul-persistent-2',
        'await voters',
        'delete consul-persistent-1',
        'await voters',
        'transfer from consul-persistent-0 to consul-persistent-1',
        'await leader',
        'delete consul-persistent-0',
        'await voters',
      ],
    ],
    [
      'consul-no-volume',
      { repair: 'scale', replicas: 2 },
      ['change {"replicas":2}', 'await voters'],
    ],
    [
      'web-two-identities',
      { repair: 'scale', replicas: 0 },
      ['change {"replicas":0}', 'await ready'],
    ],
  ])('are planned for %s and %j', (name, request, expected) => {
    const inputs = loadFixture(name);
    expect(planRepair(inputs, request)).not.toHaveProperty('refusedBy');
    expect(actions(inputs, request)).toEqual(expected);
  });

  it.each<[string, AppInputs, OperationRequest, RepairGuard, RegExp]>([
    [
      'a voter that runs',
      loadFixture('consul-ghost-peer'),
      {
        repair: 'remove-peer',
        nodeId: 'de72176d-248a-d95d-930c-8da17836e771',
      },
      'GoneForGood',
      /is alive/,
    ],
    [
      'to remove a peer without a leader',
      loadFixture('consul-no-leader'),
      { repair: 'remove-peer', nodeId: '98ff92a6-90b8-61c1-751b-e398fd250d8f' },
      'HasLeader',
      /This operation requires a leader/,
    ],
    [
      'to remove a peer if no server reports its log',
      withoutLogs(loadFixture('consul-ghost-peer')),
      { repair: 'remove-peer', nodeId: GHOST },
      'HasLeader',
      /no server can run this operation/,
    ],
    [
      'to force-leave a member if no server reports its log',
      withoutLogs(loadFixture('consul-one-lost-healing')),
      { repair: 'force-leave', member: 'consul-headless-2' },
      'HasLeader',
      /no server can run this operation/,
    ],
    [
      'a member that has not failed',
      loadFixture('consul-healthy'),
      { repair: 'force-leave', member: 'consul-client' },
      'Applies',
      /it is alive in gossip/,
    ],
    [
      'the restart of a server that the quorum depends on',
      loadFixture('consul-one-lost-healing'),
      { repair: 'restart-pod', ordinal: 1 },
      'QuorumKept',
      /could cost the quorum now\. Wait for/,
    ],
    [
      'the restart of a server without a leader',
      loadFixture('consul-no-leader'),
      { repair: 'restart-pod', ordinal: 1 },
      'HasLeader',
      /This operation requires a leader/,
    ],
    [
      'a restart of all servers without a leader',
      loadFixture('consul-electing'),
      { repair: 'restart' },
      'HasLeader',
      /This operation requires a leader/,
    ],
    [
      'the restart of the only server, with its data in the container',
      loadFixture('consul-leader-probe'),
      { repair: 'restart-pod', ordinal: 0 },
      'QuorumKept',
      /All data is lost/,
    ],
    [
      'to empty the volume of the leader',
      loadFixture('consul-persistent-healthy'),
      { repair: 'refresh-volume', ordinal: 0 },
      'OthersHaveData',
      /consul-persistent-0 is the leader/,
    ],
    [
      'to empty a volume while another server catches up',
      loadFixture('consul-persistent-one-lost'),
      { repair: 'refresh-volume', ordinal: 2 },
      'OthersHaveData',
      /consul-persistent-1 is not a voter, or has not caught up/,
    ],
    [
      'to recreate the PVC of a running server that is needed',
      withoutVolumeOf(
        withLostClaim(
          loadFixture('consul-persistent-one-lost'),
          'data-consul-persistent-2',
        ),
        'data-consul-persistent-2',
      ),
      { repair: 'recreate-claim', ordinal: 2 },
      'OthersHaveData',
      /consul-persistent-1 is not a voter, or has not caught up/,
    ],
    [
      'to force-delete a pod whose host may be on',
      loadFixture('node-lost-terminating'),
      { repair: 'release-pod', ordinal: 0 },
      'GoneForGood',
      /may still be running on/,
    ],
    [
      'to replace a pod that is terminating',
      loadFixture('terminating-stuck'),
      { repair: 'restart-pod', ordinal: 1 },
      'Applies',
      /is already being deleted/,
    ],
    [
      'to force-delete a pod on a ready node',
      loadFixture('terminating-stuck'),
      { repair: 'release-pod', ordinal: 1 },
      'Applies',
      /finalizer/,
    ],
    [
      'a PVC that exists',
      loadFixture('consul-persistent-healthy'),
      { repair: 'recreate-claim', ordinal: 0 },
      'Applies',
      /No PVC/,
    ],
    [
      'a rollout whose newest revision is broken',
      loadFixture('rollout-stuck'),
      { repair: 'free-rollout' },
      'Applies',
      /roll back to the previous revision/,
    ],
    [
      'a rollback without a previous revision',
      loadFixture('web-two-identities'),
      { repair: 'roll-back' },
      'Applies',
      /no previous revision/,
    ],
    [
      'a restart during a rollout',
      loadFixture('rolling-update'),
      { repair: 'restart' },
      'NobodyElseActs',
      /Rollout/,
    ],
    [
      'the current replica count',
      loadFixture('web-two-identities'),
      { repair: 'scale', replicas: 2 },
      'Applies',
      /already scaled to 2/,
    ],
    [
      'a Consul without servers',
      loadFixture('consul-persistent-healthy'),
      { repair: 'scale', replicas: 0 },
      'QuorumKept',
      /Scaling to 0 loses quorum/,
    ],
    [
      'more servers that would each elect themselves',
      loadFixture('single'),
      { repair: 'scale', replicas: 3 },
      'CanStart',
      /bootstrap-expect is 1/,
    ],
  ])('refuse %s', (_what, inputs, request, guard, words) => {
    const plan = planRepair(inputs, request)!;
    expect(plan.guards.find(it => it.guard === guard)?.sentence).toMatch(words);
    expect(plan.refusedBy).toBe(guard);
    expect(plan.steps).toEqual([]);
  });

  it('add servers to a single one once they would wait for it', () => {
    const inputs = loadFixture('single');
    inputs.statefulSet.app.bootstrapExpect = 3;
    expect(actions(inputs, { repair: 'scale', replicas: 3 })).toEqual([
      'change {"replicas":3}',
      'await voters',
    ]);
  });

  it('pick the same new leader regardless of probe order and log length', () => {
    const inputs = loadFixture('consul-no-volume');
    const planWith = (
      change: (pod: string, probe: ConsulProbe) => ConsulProbe[],
    ) => {
      const probes = inputs.pods.flatMap(({ uid, name }) =>
        change(name, inputs.probes.get(uid) as ConsulProbe).map(
          probe => [uid, probe] as const,
        ),
      );
      const request = { repair: 'restart-pod', ordinal: 0 } as const;
      const plan = planRepair({ ...inputs, probes: new Map(probes) }, request)!;
      return plan.steps.map(({ sentence, action }) => ({ sentence, action }));
    };
    const steps = planWith((_, probe) => [probe]);
    expect(steps[0].sentence).toBe(
      'Transfer leadership from consul-0 to consul-1.',
    );
    const ahead = planWith((pod, probe) => [
      pod === 'consul-2'
        ? { ...probe, raft: { ...probe.raft!, lastLogIndex: 1_000_000 } }
        : probe,
    ]);
    expect(ahead).toEqual(steps);
    expect(
      planWith((pod, probe) => (pod === 'consul-1' ? [] : [probe])),
    ).toEqual(steps);
  });

  it('recreate a lost PVC, unless its volume still exists', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    const name = 'data-consul-persistent-1';
    const request = { repair: 'recreate-claim', ordinal: 1 } as const;
    const lost = withLostClaim(inputs, name);
    expect(planRepair(lost, request)!.refusedBy).toBe('GoneForGood');
    expect(actions(withoutVolumeOf(lost, name), request)).toEqual([
      'delete claim data-consul-persistent-1',
      'delete consul-persistent-1',
      'await voters',
    ]);
  });

  it('that need replication do not apply to other apps', () => {
    const inputs = loadFixture('web-two-identities');
    expect(
      planRepair(inputs, { repair: 'refresh-volume', ordinal: 0 }),
    ).toBeUndefined();
    expect(
      planRepair(inputs, { repair: 'remove-peer', nodeId: GHOST }),
    ).toBeUndefined();
  });
});
