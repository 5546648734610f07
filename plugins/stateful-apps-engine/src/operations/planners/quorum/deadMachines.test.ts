import { annotatedBy } from '../../../__testUtils__/annotatedBy';
import { AppInputs, IdentityIncarnation } from '../../../common';
import { assessApp } from '../../../status/assessApp';
import { nextHistory } from '../../../status/history/history';
import {
  LOST_AT,
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  withProbe,
} from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';

/** The Raft addresses of the lost servers. */
const HOSTS = { 1: '10.244.2.9', 2: '10.244.1.10' } as const;
const LOST = [1, 2] as const;

/**
 * Two of three hosts lose power. Kubernetes keeps their pods, because no
 * kubelet confirms that they stopped.
 */
function twoMachinesDead(): AppInputs {
  const inputs = onEmptyDir(quorumLostInputs());
  const [survivor] = inputs.pods;
  const seen = withProbe(inputs, 0, ({ members = [], ...probe }) => ({
    ...probe,
    members: [
      members.find(({ name }) => name === survivor.name)!,
      ...LOST.map(ordinal => ({
        name: `consul-${ordinal}`,
        address: HOSTS[ordinal],
        port: 8301,
        status: 'failed' as const,
        role: 'server' as const,
        nodeId: LOST_IDS[ordinal],
      })),
    ],
    raftServers: probe.raftServers!.map(server => {
      const ordinal = LOST.find(it => LOST_IDS[it] === server.nodeId);
      return ordinal ? { ...server, node: `consul-${ordinal}` } : server;
    }),
  }));
  const incarnations: Record<number, IdentityIncarnation> = {};
  const pods = inputs.pods.map(pod => {
    const ordinal = LOST.find(it => it === pod.ordinal);
    if (!ordinal) return pod;
    incarnations[ordinal] = {
      podUid: pod.uid,
      nodeName: pod.nodeName,
      claimUids: {},
      nodeId: LOST_IDS[ordinal],
    };
    return { ...pod, podIP: HOSTS[ordinal], deletionTimestamp: LOST_AT };
  });
  return {
    ...seen,
    pods,
    incarnations,
    history: [],
    probes: new Map([[survivor.uid, seen.probes.get(survivor.uid)!]]),
    nodes: inputs.nodes.map(node =>
      node.name === survivor.nodeName
        ? node
        : { ...node, ready: 'Unknown' as const, readySince: LOST_AT },
    ),
  };
}

/**
 * The pod was force-deleted. Its replacement is unschedulable, and with
 * `OrderedReady` the next pod waits for it.
 */
function released(inputs: AppInputs, ordinal: number): AppInputs {
  const pods = inputs.pods.flatMap(pod => {
    if (pod.ordinal !== ordinal) return [pod];
    const next = {
      ...pod,
      uid: `next-${ordinal}`,
      phase: 'Pending' as const,
      nodeName: undefined,
      podIP: undefined,
      deletionTimestamp: undefined,
      containers: [],
    };
    return ordinal === LOST[0] ? [next] : [];
  });
  const seen = { ...inputs, pods };
  const { incarnations, changes } = nextHistory(inputs.incarnations!, seen);
  return { ...seen, incarnations, history: [...inputs.history, ...changes] };
}

it('recovers quorum after two hosts died', () => {
  let inputs = twoMachinesDead();
  const fence = () => {
    const { refusedBy, guards } = planRepair(inputs)!;
    expect(refusedBy).toBe('LostServersFenced');
    return guards.find(({ guard }) => guard === refusedBy)!;
  };
  const nodeOf = (ordinal: number) => twoMachinesDead().pods[ordinal].nodeName;
  const asked = fence();
  expect(asked.hosts).toHaveLength(2);
  expect(asked.sentence).toMatch(/force-delete pod consul-\d and consul-\d/);
  const annotations = annotatedBy(asked.command!);
  inputs = { ...inputs, statefulSet: { ...inputs.statefulSet, annotations } };
  for (const ordinal of LOST) {
    expect(assessApp(inputs, 1).identities[ordinal].next?.sentence).toMatch(
      /^Keep the host of \S+ off/,
    );
    const nodeName = nodeOf(ordinal);
    expect(asked.sentence).toContain(`may still be running on ${nodeName}`);
    const told = fence();
    expect(told.sentence).toContain(
      `still has a pod on ${nodeName}, which ada confirmed is permanently off`,
    );
    // The force-delete must not wait for voters, which need the quorum repair
    // first.
    const request = { repair: 'release-pod', ordinal } as const;
    expect(told.next).toEqual([request]);
    const { steps } = planRepair(inputs, request)!;
    expect(steps.flatMap(({ commands }) => commands)).toEqual([told.command]);
    inputs = released(inputs, ordinal);
  }
  const plan = planRepair(inputs)!;
  expect(plan.refusedBy).toBeUndefined();
  expect(plan).toMatchObject({
    strategy: 'restart-in-place',
    leftOut: Object.values(LOST_IDS),
  });
});
