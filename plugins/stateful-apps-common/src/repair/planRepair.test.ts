import { FIXTURE_NAMES, loadFixture } from '../__fixtures__';
import { annotatedBy } from '../lib/__testUtils__/annotatedBy';
import { AppInputs, RepairGuard } from '../model';
import {
  LOST_AT,
  LOST_IDS,
  onClaims,
  onEmptyDir,
  quorumLostInputs,
  withProbe,
} from './__testUtils__/quorumLostInputs';
import { planRepair } from './planRepair';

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

/** Somebody asked for the survivor alone; the claims of the others wait for when there are as many again. */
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
  it('never advises to end the only server that may have data', () => {
    const mute = withProbe(inputs, 0, probe => ({ ...probe, raft: undefined }));
    const { guards } = planRepair(mute)!;
    expect(guards.find(it => it.guard === 'BestSurvivor')).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringMatching(/^consul-0 .* do not end it/),
    });
  });

  it('saves and rebuilds where the data would go with the container', () => {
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
      // While the last survivor is there, no new cluster forms.
      pods: [1, 2, 0].map(ordinal => ({
        pod: `consul-${ordinal}`,
        podUid: inputs.pods[ordinal].uid,
      })),
    });
    expect(deleting.commands[0]).toContain(
      'delete pod consul-1 consul-2 consul-0',
    );
  });

  it('takes the servers of before out of the catalog by their ids', () => {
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

  it('restarts the survivor in place where its data outlive the container', () => {
    const { strategy, steps } = planRepair(onEmptyDir(inputs))!;
    expect(strategy).toBe('restart-in-place');
    const all = steps.flatMap(step => step.commands).join('\n');
    expect(all).toContain(
      `[{"id":"${SURVIVOR_ID}","address":"10.244.3.10:8300","non_voter":false}]`,
    );
    // Deleting a pod would take an emptyDir, and have the server leave.
    expect(all).not.toMatch(/delete pod/);
  });

  it('goes on beside a drain that does not take the data', () => {
    const cordoned = withNode('node-3', { unschedulable: true });
    expect(planRepair(onClaims(cordoned))!.refusedBy).toBeUndefined();
  });

  const refusals: Array<[string, AppInputs, RepairGuard, RegExp]> = [
    [
      'a loss that was only just seen',
      { ...inputs, previous: undefined },
      'QuorumLost',
      /After 30 s it is certain/,
    ],
    [
      'a survivor that has a leader',
      withProbe(inputs, 0, probe => ({ ...probe, leader: '10.244.1.9:8300' })),
      'QuorumLost',
      /consul-0 has a leader/,
    ],
    [
      'a survivor that has gone silent',
      withProbe(inputs, 0, probe => ({ ...probe, at: LOST_AT })),
      'QuorumLost',
      /consul-0 has not answered lately/,
    ],
    [
      'a loss that is undone by asking for more pods',
      scaledToOne(),
      'NoWayBack',
      /may come back with their data/,
    ],
    [
      'a node that does not answer, on which a lost server may still run',
      withNode('node-2', { ready: 'Unknown', readySince: LOST_AT }),
      'LostServersFenced',
      /may still run on node-2, which does not answer/,
    ],
    [
      'a node that Kubernetes does not have any more',
      {
        ...inputs,
        nodes: inputs.nodes.filter(({ name }) => name !== 'node-2'),
      },
      'LostServersFenced',
      /Once you have made sure that this machine is off for good/,
    ],
    [
      'a node that is only just back',
      withNode('node-2', { readySince: '2026-11-22T14:37:50Z' }),
      'LostServersFenced',
      /in 70 s it is certain that it has ended/,
    ],
    [
      'a lost server of which nobody knows where it ran',
      { ...inputs, history: inputs.history.slice(1) },
      'LostServersFenced',
      /ran where nobody has seen it/,
    ],
    [
      'a server that runs and does not tell its log',
      withProbe(inputs, 2, probe => ({ ...probe, raft: undefined })),
      'BestSurvivor',
      /consul-2 runs and does not tell its log/,
    ],
    [
      'a server that an earlier repair left out',
      { ...inputs, leftOut: [SURVIVOR_ID] },
      'BestSurvivor',
      /consul-0 was left out by an earlier repair/,
    ],
    [
      'a server that would not read the peers.json of the plan',
      withProbe(inputs, 0, probe => ({
        ...probe,
        raft: { ...probe.raft!, protocolVersion: 2 },
      })),
      'BestSurvivor',
      /consul-0 speaks version 2 of raft’s protocol/,
    ],
    [
      'a node that may be drained while its server goes on in place',
      onEmptyDir(withNode('node-3', { unschedulable: true })),
      'NobodyElseActs',
      /consul-0 has data and runs on node-3, which is cordoned/,
    ],
    [
      'a tool that puts back what its source says',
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
      /is alive to consul-0, and may be further ahead/,
    ],
    [
      'nodes of which nothing is heard',
      {
        ...inputs,
        freshness: inputs.freshness.map(item =>
          item.resource === 'nodes' ? { ...item, state: 'stale' } : item,
        ),
      },
      'LostServersFenced',
      /nodes have not been heard of/,
    ],
    [
      'a last server with data that is on its way out',
      {
        ...inputs,
        statefulSet: { ...inputs.statefulSet, replicas: 2, startOrdinal: 1 },
      },
      'BestSurvivor',
      /consul-0 has data and is on its way out/,
    ],
  ];

  it('takes the word of a person for a machine that is off', () => {
    const lost = onEmptyDir(
      withNode('node-2', { ready: 'Unknown', readySince: LOST_AT }),
    );
    const { guards } = planRepair(lost)!;
    const { command } = guards.find(it => it.guard === 'LostServersFenced')!;
    const annotations = annotatedBy(command!);
    const statefulSet = { ...inputs.statefulSet, annotations };
    expect(planRepair({ ...lost, statefulSet })!.refusedBy).toBeUndefined();
  });

  it('does not take a new pod with the address of a lost server for a proof', () => {
    const [first] = inputs.history;
    const lost = withNode('node-2', { ready: 'Unknown', readySince: LOST_AT });
    const pods = inputs.pods.map(pod =>
      pod.ordinal === first.ordinal ? { ...pod, podIP: '10.244.2.9' } : pod,
    );
    const { guards } = planRepair({ ...lost, pods })!;
    const found = guards.find(it => it.guard === 'LostServersFenced')!;
    expect(found.outcome).toBe('fail');
  });

  it('has no word of a server in a command unless a shell takes it for one', () => {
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

  it('has a command for each guard by which a person can see it', () => {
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

  // Lost quorums are among them: they had only just been lost.
  it.each(FIXTURE_NAMES)('gives no steps for %s as it was recorded', name => {
    const plan = planRepair(loadFixture(name));
    expect(plan?.steps ?? []).toEqual([]);
  });

  it('does not hold a server for gone whose claim is still there', () => {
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

  it('has nothing to say of other apps', () => {
    expect(planRepair(loadFixture('web-two-identities'))).toBeUndefined();
  });
});
