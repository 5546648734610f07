import { AppInputs, PodFacts } from '../../../common';
import {
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  withoutServer,
} from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';

const LATER = 'consul-later';
const KUBECTL = 'kubectl -n common-fixtures';

const partition = (value: number) =>
  `${KUBECTL} patch statefulset consul --type=merge -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":${value}}}}}'`;

function withRevision(inputs: AppInputs, updateRevision?: string): AppInputs {
  const { statefulSet } = inputs;
  const status = { ...statefulSet.status, updateRevision };
  return { ...inputs, statefulSet: { ...statefulSet, status } };
}

/** The template was changed, consul-2 does not start with it, and then two servers were lost. */
function stuck(inputs: AppInputs, change: Partial<PodFacts> = {}): AppInputs {
  const [, , last] = inputs.pods;
  const broken: PodFacts = {
    ...last,
    revision: LATER,
    phase: 'Pending',
    podIP: undefined,
    containers: last.containers.map(container => ({
      ...container,
      containerId: undefined,
      state: 'waiting' as const,
      reason: 'ImagePullBackOff',
    })),
    ...change,
  };
  const pods = inputs.pods.map(pod => (pod === last ? broken : pod));
  return { ...withoutServer(inputs, 2), pods };
}

function actingIn(inputs: AppInputs) {
  const { guards } = planRepair(inputs)!;
  return guards.find(({ guard }) => guard === 'NobodyElseActs')!;
}

describe.each<[string, AppInputs]>([
  ['in the container', quorumLostInputs()],
  ['on an emptyDir', onEmptyDir(quorumLostInputs())],
])('quorum loss during a stuck rollout, with data %s', (_, lost) => {
  const { currentRevision } = lost.statefulSet.status;

  it.each<[string, string | undefined]>([
    ['as it is', LATER],
    ['after a rollback', currentRevision],
  ])('is repaired after the rollout was paused %s', (_what, revision) => {
    const inputs = withRevision(stuck(lost), revision);
    expect(planRepair(inputs)!.refusedBy).toBe('NobodyElseActs');
    const { sentence, command } = actingIn(inputs);
    expect(command).toBe(`${partition(3)} && ${KUBECTL} delete pod consul-2`);
    expect(sentence).toContain(`resume the rollout: “${partition(0)}”`);

    // Below the partition, the pod is recreated from the previous template.
    const after = withRevision(lost, revision);
    const statefulSet = { ...after.statefulSet, partition: 3 };
    const held = { ...after, statefulSet };
    expect(planRepair(held)!.refusedBy).toBeUndefined();
    // A canary may have used the partition before.
    const told = actingIn(held).sentence;
    expect(told).toMatch(/Partition 3 pauses .* restore its previous value/);
    expect(told).not.toContain('kubectl');
  });
});

describe('a pod with the data of a Raft peer', () => {
  const lost = onEmptyDir(quorumLostInputs());
  const [, , { uid: podUid }] = lost.pods;
  const seen = { podUid, claimUids: {}, nodeId: LOST_IDS[2] };

  it.each<[string, string, AppInputs]>([
    ['has the address of its server', '10.244.1.10', lost],
    [
      'has a new address after its host restarted',
      '10.244.1.99',
      { ...lost, incarnations: { 2: seen } },
    ],
  ])('is not deleted if it %s', (_, podIP, before) => {
    const held = stuck(before, { phase: 'Running', podIP });
    const inputs = withRevision(held, LATER);
    expect(actingIn(inputs).command).toBe(partition(3));
    expect(planRepair(inputs)!.refusedBy).toBe('NoWayBack');
  });
});
