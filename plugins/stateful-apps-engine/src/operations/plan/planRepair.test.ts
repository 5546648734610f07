import { FIXTURE_NAMES, loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { AppInputs, RepairGuard } from '../../common';
import { mixedSurvivors } from '../__testUtils__/mixedSurvivors';
import {
  LOST_AT,
  LOST_IDS,
  onClaims,
  onEmptyDir,
  quorumLostInputs,
  withProbe,
} from '../__testUtils__/quorumLostInputs';
import { planRepair, planStrategy } from './planRepair';

const inputs = quorumLostInputs();
const SURVIVOR_ID = 'bf6f273b-d69b-895d-c96f-ec0f7e4a9369';

function withNode(
  name: string,
  change: Partial<AppInputs['nodes'][number]>,
): AppInputs {
  return {
    ...inputs,
    nodes: inputs.nodes.map(node =>
      node.name === name ? { ...node, ...change } : node,
    ),
  };
}

/**
 * The StatefulSet was scaled down to the survivor. The other PVCs were
 * retained.
 */
function scaledToOne(): AppInputs {
  const { statefulSet, pods, history } = inputs;
  const volume = { name: 'data', source: 'persistentVolumeClaim' };
  const mount = {
    container: 'consul',
    volume: 'data',
    mountPath: '/consul/data',
  };
  const claims = [0, 1, 2].map(ordinal => ({
    uid: `claim-${ordinal}`,
    name: `data-consul-${ordinal}`,
    resourceVersion: '1',
    labels: {},
    phase: 'Bound' as const,
    accessModes: [],
  }));
  const [first] = pods;
  return {
    ...inputs,
    statefulSet: {
      ...statefulSet,
      replicas: 1,
      claimTemplates: [{ name: 'data', accessModes: [] }],
      templateMounts: [mount],
    },
    pods: [
      {
        ...first,
        volumes: [{ ...volume, claimName: claims[0].name }],
        mounts: [mount],
      },
    ],
    claims,
    history: history.map(({ from, ...change }) => ({
      ...change,
      from: { ...from, claimUids: { data: `claim-${change.ordinal}` } },
    })),
  };
}

describe('planRepair', () => {
  it('never advises stopping the only server that may have data', () => {
    const mute = withProbe(inputs, 0, probe => ({ ...probe, raft: undefined }));
    const { guards } = planRepair(mute)!;
    expect(guards.find(it => it.guard === 'BestSurvivor')).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringMatching(/^consul-0 .* do not stop it/),
    });
  });

  it('saves and rebuilds if the data is in the container', () => {
    const plan = planRepair(inputs)!;
    expect(plan.refusedBy).toBeUndefined();
    expect(plan).toMatchObject({
      strategy: 'save-and-rebuild',
      survivors: [{ name: 'consul-0', nodeId: SURVIVOR_ID, lastIndex: 40 }],
    });
    expect(plan.steps.map(({ action }) => action?.type)).toEqual([
      'save-data',
      'prove-copy',
      'hold-clients',
      'delete-pods',
      'await',
      'restore-snapshot',
      'mend-catalog',
      'release-clients',
      'remove-rescue',
      'await',
      'verify',
    ]);
    const deleting = plan.steps.find(it => it.isPointOfNoReturn)!;
    expect(deleting.action).toEqual({
      type: 'delete-pods',
      gracePeriodSeconds: 1,
      // No new cluster forms while the last survivor exists.
      pods: [1, 2, 0].map(ordinal => ({
        pod: `consul-${ordinal}`,
        podUid: inputs.pods[ordinal].uid,
      })),
    });
    expect(deleting.commands[0]).toContain(
      'delete pod consul-1 consul-2 consul-0',
    );
  });

  it('deregisters the former servers by node ID', () => {
    const mend = planRepair(inputs)!.steps.find(
      ({ action }) => action?.type === 'mend-catalog',
    )!;
    expect(mend.action).toMatchObject({
      nodeIds: expect.arrayContaining([
        SURVIVOR_ID,
        ...Object.values(LOST_IDS),
      ]),
    });
    for (const id of Object.values(LOST_IDS)) {
      expect(mend.commands.join('\n')).toContain(`"ID":"${id}"`);
    }
  });

  it('restarts the survivor in place if its data survives the container', () => {
    const { strategy, steps } = planRepair(onEmptyDir(inputs))!;
    expect(strategy).toBe('restart-in-place');
    const all = steps.flatMap(step => step.commands).join('\n');
    expect(all).toContain(
      `[{"id":"${SURVIVOR_ID}","address":"10.244.3.10:8300","non_voter":false}]`,
    );
    // Deleting a pod would delete its emptyDir, and make the server leave.
    expect(all).not.toMatch(/delete pod/);
  });

  it('continues during a drain that cannot delete the data', () => {
    const cordoned = withNode('node-3', { unschedulable: true });
    expect(planRepair(onClaims(cordoned))!.refusedBy).toBeUndefined();
  });

  const refusals: Array<[string, AppInputs, RepairGuard, RegExp]> = [
    [
      'a loss that was only just observed',
      { ...inputs, previous: undefined },
      'QuorumLost',
      /The loss is confirmed after 30 s/,
    ],
    [
      'a survivor that has a leader',
      withProbe(inputs, 0, probe => ({ ...probe, leader: '10.244.1.9:8300' })),
      'QuorumLost',
      /consul-0 reports a leader, although too few voters are alive/,
    ],
    [
      'a survivor that has gone silent',
      withProbe(inputs, 0, probe => ({ ...probe, at: LOST_AT })),
      'QuorumLost',
      /consul-0 has not responded recently/,
    ],
    [
      'a loss that a scale-up would undo',
      scaledToOne(),
      'NoWayBack',
      /may return with their data/,
    ],
    [
      'an unreachable node on which a lost server may still run',
      withNode('node-2', { ready: 'Unknown', readySince: LOST_AT }),
      'LostServersFenced',
      /may still be running on node-2, which is unreachable/,
    ],
    [
      'a deleted Node',
      {
        ...inputs,
        nodes: inputs.nodes.filter(({ name }) => name !== 'node-2'),
      },
      'LostServersFenced',
      /Make sure that the host is permanently off/,
    ],
    [
      'a node that has only just returned',
      withNode('node-2', { readySince: '2026-11-22T14:37:50Z' }),
      'LostServersFenced',
      /counts as stopped once the node has renewed its Lease for 70 s/,
    ],
    [
      'a lost server with an unknown location',
      { ...inputs, history: inputs.history.slice(1) },
      'LostServersFenced',
      /ran in an unknown location/,
    ],
    [
      'a running server that does not report its log',
      withProbe(inputs, 2, probe => ({ ...probe, raft: undefined })),
      'BestSurvivor',
      /consul-2 is running but does not report its Raft log/,
    ],
    [
      'a server that an earlier repair excluded',
      { ...inputs, leftOut: [SURVIVOR_ID] },
      'BestSurvivor',
      /consul-0 was excluded by an earlier repair/,
    ],
    [
      'a server that would not read the peers.json of the plan',
      withProbe(inputs, 0, probe => ({
        ...probe,
        raft: { ...probe.raft!, protocolVersion: 2 },
      })),
      'BestSurvivor',
      /consul-0 uses Raft protocol 2/,
    ],
    [
      'a cordoned node whose drain would delete the data',
      onEmptyDir(withNode('node-3', { unschedulable: true })),
      'NobodyElseActs',
      /consul-0 has data and runs on node-3, which is cordoned/,
    ],
    [
      'a GitOps sync that would revert changes',
      {
        ...inputs,
        statefulSet: {
          ...inputs.statefulSet,
          annotations: {
            'argocd.argoproj.io/tracking-id':
              'shop:apps/StatefulSet:course/consul',
          },
        },
      },
      'NobodyElseActs',
      /Argo CD/,
    ],
    [
      'a lost server that the others still reach',
      withProbe(inputs, 0, probe => ({
        ...probe,
        members: [
          ...probe.members!,
          {
            name: 'consul-9',
            address: '10.244.2.9',
            port: 8301,
            status: 'alive',
            role: 'server',
            nodeId: LOST_IDS[1],
          },
        ],
      })),
      'LostServersFenced',
      /is alive according to consul-0, and may have newer data/,
    ],
    [
      'stale node data',
      {
        ...inputs,
        freshness: inputs.freshness.map(item =>
          item.resource === 'nodes' ? { ...item, state: 'stale' } : item,
        ),
      },
      'LostServersFenced',
      /the watch on nodes has been stale/,
    ],
    [
      'a last server with data that is being scaled away',
      {
        ...inputs,
        statefulSet: { ...inputs.statefulSet, replicas: 2, startOrdinal: 1 },
      },
      'BestSurvivor',
      /consul-0 has data and is being removed/,
    ],
  ];

  it('accepts a host-off confirmation', () => {
    const lost = onEmptyDir(
      withNode('node-2', { ready: 'Unknown', readySince: LOST_AT }),
    );
    const { guards } = planRepair(lost)!;
    const { command } = guards.find(it => it.guard === 'LostServersFenced')!;
    const annotations = annotatedBy(command!);
    const statefulSet = { ...inputs.statefulSet, annotations };
    expect(planRepair({ ...lost, statefulSet })!.refusedBy).toBeUndefined();
  });

  it('does not treat the reuse of a lost IP address as proof', () => {
    const [first] = inputs.history;
    const lost = withNode('node-2', { ready: 'Unknown', readySince: LOST_AT });
    const pods = inputs.pods.map(pod =>
      pod.ordinal === first.ordinal ? { ...pod, podIP: '10.244.2.9' } : pod,
    );
    const { guards } = planRepair({ ...lost, pods })!;
    const found = guards.find(it => it.guard === 'LostServersFenced')!;
    expect(found.outcome).toBe('fail');
  });

  it('shell-quotes values from servers in commands', () => {
    const path = "/consul/da'ta; reboot";
    const { app } = inputs.statefulSet;
    const data = { container: 'consul', path };
    const statefulSet = { ...inputs.statefulSet, app: { ...app, data } };
    const { steps } = planRepair({ ...inputs, statefulSet })!;
    expect(steps[0].commands[0]).toContain(
      `tar -C '/consul/da'\\''ta; reboot' -czf -`,
    );
  });

  it.each(refusals)('refuses %s', (_what, changed, guard, words) => {
    const plan = planRepair(changed)!;
    expect(plan.refusedBy).toBe(guard);
    expect(plan.steps).toEqual([]);
    const found = plan.guards.find(it => it.guard === guard)!;
    expect(found.sentence).toMatch(words);
    expect(found.command).toMatch(
      /^(kubectl|for pod in|who=\$\(kubectl|argocd) /,
    );
  });

  it('has a command to check each precheck manually', () => {
    const { guards } = planRepair(inputs)!;
    const commands = guards.map(({ guard, command }) => [guard, command]);
    const kubectl = 'kubectl -n common-fixtures';
    const consul = `${kubectl} exec consul-0 -c consul -- consul`;
    expect(Object.fromEntries(commands)).toEqual({
      QuorumLost:
        'kubectl get --raw /api/v1/namespaces/common-fixtures/pods/consul-0:8500/proxy/v1/status/leader',
      NoWayBack: `${kubectl} get pods,pvc -o wide`,
      LostServersFenced: `${consul} operator raft list-peers -stale`,
      BestSurvivor: `for pod in consul-0 consul-1 consul-2; do echo $pod; ${kubectl} exec $pod -c consul -- consul info | grep last_; done`,
      NobodyElseActs: `${kubectl} get statefulset consul -o yaml`,
      CanFormAgain: `${consul} members`,
    });
  });

  // This includes lost quorums, which were recorded right after the loss.
  it.each(FIXTURE_NAMES)('gives no steps for %s as it was recorded', name => {
    const plan = planRepair(loadFixture(name));
    expect(plan?.steps ?? []).toEqual([]);
  });

  it('does not treat a server as gone while its PVC exists', () => {
    const [first, second] = inputs.history;
    const from = { ...first.from, claimUids: { data: 'claim' } };
    const claim = {
      uid: 'claim',
      name: 'data-consul-1',
      resourceVersion: '1',
      labels: {},
      phase: 'Bound' as const,
      accessModes: [],
    };
    const volume = {
      name: 'data',
      source: 'persistentVolumeClaim',
      claimName: claim.name,
    };
    const mount = {
      container: 'consul',
      volume: 'data',
      mountPath: '/consul/data',
    };
    const { pods, ...silent } = withProbe(inputs, 1, probe => ({
      ...probe,
      nodeId: undefined,
    }));
    const plan = planRepair({
      ...silent,
      pods: pods.map(pod =>
        pod.ordinal === 1
          ? { ...pod, volumes: [volume], mounts: [mount] }
          : pod,
      ),
      history: [{ ...first, from }, second],
      claims: [claim],
    })!;
    const found = plan.guards.find(it => it.guard === 'LostServersFenced')!;
    expect(found.outcome).toBe('fail');
    expect(found.sentence).toMatch(
      /consul-1 .* still has its data on a volume/,
    );
  });

  it('has no plan for other apps', () => {
    expect(planRepair(loadFixture('web-two-identities'))).toBeUndefined();
  });
});

it('restarts neither of two survivors in place if only one keeps its data in a restart', () => {
  expect(planStrategy(mixedSurvivors()).strategy).toBe('save-and-rebuild');
});
