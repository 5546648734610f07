import { IdentityIncarnations, projectObject } from '../../../common';
import { nextHistory } from '../../../status/history/history';
import {
  LOST_AT,
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
} from '../../__testUtils__/quorumLostInputs';
import { planRepair } from '../../plan/planRepair';

/** Observed 150 s after the loss. The template's grace period is 10 s. */
const inputs = onEmptyDir(quorumLostInputs());

/**
 * The precheck after the former consul-2 was observed with this grace period
 * in its spec, and then with each of these deletions.
 */
function fenceAfter(inSpec: number, deletions: number[]) {
  const [first, second] = inputs.history;
  let incarnations: IdentityIncarnations = {};
  for (const deletion of [undefined, ...deletions]) {
    const { terminationGracePeriodSeconds, deletionGracePeriodSeconds } =
      projectObject('pods', {
        metadata: {
          name: 'consul-2',
          namespace: inputs.ref.namespace,
          uid: second.from.podUid,
          resourceVersion: '1',
          deletionGracePeriodSeconds: deletion,
        },
        spec: { terminationGracePeriodSeconds: inSpec },
      })!;
    const former = {
      ...inputs.pods.find(({ ordinal }) => ordinal === 2)!,
      uid: second.from.podUid,
      terminationGracePeriodSeconds,
      deletionGracePeriodSeconds,
    };
    const next = nextHistory(incarnations, { ...inputs, pods: [former] });
    incarnations = JSON.parse(JSON.stringify(next.incarnations));
  }
  const [{ from }] = nextHistory(incarnations, inputs).changes;
  const { guards } = planRepair({
    ...inputs,
    history: [
      first,
      { ...second, at: LOST_AT, from: { ...from, nodeId: LOST_IDS[2] } },
    ],
  })!;
  return guards.find(({ guard }) => guard === 'LostServersFenced');
}

describe('the grace period of a force-deleted pod', () => {
  it.each([
    ['an earlier deletion', 10, [300, 0]],
    ['an earlier deletion that was shortened', 10, [300, 5, 0]],
    ['an earlier template', 300, [0]],
  ])('is waited for if %s made it longer', (_, inSpec, deletions) => {
    expect(fenceAfter(inSpec, deletions)).toMatchObject({
      outcome: 'unknown',
      sentence: expect.stringMatching(/^consul-2 .* grace period of 300 s\.$/),
    });
  });

  it('is remembered if the StatefulSet had orphaned the pod', () => {
    const [pod, ...pods] = inputs.pods;
    const { incarnations } = nextHistory({}, inputs);
    const orphan = {
      ...pod,
      owner: undefined,
      deletionGracePeriodSeconds: 600,
    };
    const next = nextHistory(incarnations, {
      ...inputs,
      pods,
      namesakes: [orphan],
    });
    expect(next.incarnations[pod.ordinal!].gracePeriodSeconds).toBe(600);
  });

  it("adds no wait if it is the template's", () => {
    expect(fenceAfter(10, [10, 0])).toMatchObject({ outcome: 'pass' });
  });
});
