import { createContext } from '../../../status/createContext';
import { quorumLostInputs } from '../../__testUtils__/quorumLostInputs';
import { fenceOfNode } from '../../facts/fencing/node';
import { Assumptions, findEarlyFence, NodeView } from './__testUtils__/kubelet';

const inputs = quorumLostInputs();
const [ending] = inputs.history;
const GRACE = inputs.statefulSet.terminationGracePeriodSeconds;
const ASSUMED: Assumptions = {
  grace: GRACE,
  interruptions: 1,
  runtimeCanHang: true,
  catchUp: 10,
};

const timestamp = (seconds: number) =>
  new Date(Date.parse(ending.at) + seconds * 1000).toISOString();

/**
 * The real precheck, for a pod with this recorded grace period. It is asked
 * right after each renewal, by a backend that saw no earlier gap in the Lease.
 */
function precheck(gracePeriodSeconds?: number) {
  const from = { ...ending.from, gracePeriodSeconds };
  const pods = inputs.pods.map(pod => ({
    ...pod,
    creationTimestamp: ending.at,
  }));
  const isFenced = ({ renewedAt, isReady, readySince }: NodeView) => {
    const context = createContext({
      ...inputs,
      now: timestamp(renewedAt),
      pods,
      nodes: inputs.nodes.map(node => ({
        ...node,
        ready: isReady ? 'True' : 'Unknown',
        readySince: timestamp(readySince),
      })),
      nodeLeases: [{ node: from.nodeName!, renewedAt: timestamp(renewedAt) }],
    });
    return fenceOfNode(context, { ...ending, from }).state === 'fenced';
  };
  const answers = new Map<string, boolean>();
  return (view: NodeView) => {
    const key = [view.renewedAt, view.isReady, view.readySince].join();
    if (!answers.has(key)) answers.set(key, isFenced(view));
    return answers.get(key)!;
  };
}

/** Requires a renewal this long after the replacement's start and the grace period. */
function afterReplacement(seconds: number) {
  return ({ replacedAt, renewedAt, isReady, readySince }: NodeView) =>
    isReady &&
    replacedAt !== undefined &&
    renewedAt >= Math.max(replacedAt, readySince) + GRACE + seconds;
}

/** Also relies on a backend that reads every renewal, and so sees every gap. */
function afterUnbrokenRenewals(seconds: number) {
  return (view: NodeView) =>
    afterReplacement(seconds)(view) &&
    view.renewedAt >= view.renewsSince + seconds;
}

const KUBELET_STOPS = expect.stringContaining('kubelet stops');

describe('the wait for a deleted pod to stop', () => {
  it.each([0, GRACE, 30])(
    'outlasts the container through any one interruption, with a grace period of %i s',
    grace => {
      const found = findEarlyFence(precheck(grace), { ...ASSUMED, grace });
      expect(found).toBeUndefined();
    },
  );

  it('would be unsafe if it were five seconds shorter', () => {
    const isFenced = precheck();
    const sooner = (view: NodeView) =>
      isFenced({ ...view, renewedAt: view.renewedAt + 5 });
    expect(findEarlyFence(sooner, ASSUMED)).toBeDefined();
  });

  it("would be unsafe with the template's grace period instead of the pod's", () => {
    const undisturbed = { ...ASSUMED, grace: 90, interruptions: 0 };
    expect(findEarlyFence(precheck(), undisturbed)).toBeDefined();
    expect(findEarlyFence(precheck(90), undisturbed)).toBeUndefined();
  });

  it.each([{ interruptions: 2 }, { catchUp: 15 }])(
    'does not cover %j',
    worse => {
      const found = findEarlyFence(precheck(), { ...ASSUMED, ...worse });
      expect(found).toBeDefined();
    },
  );
});

describe('a replacement that runs on the same node', () => {
  const undisturbed = { ...ASSUMED, interruptions: 0 };
  const soundRuntime = { ...ASSUMED, runtimeCanHang: false };

  it('does not prove that the old container has stopped', () => {
    const runs = ({ replacedAt }: NodeView) => replacedAt !== undefined;
    expect(findEarlyFence(runs, undisturbed)).toEqual([
      '0 s: sees the deletion',
    ]);
  });

  it('proves it after the grace period only if the kubelet keeps running', () => {
    expect(findEarlyFence(afterReplacement(5), undisturbed)).toBeUndefined();
    expect(findEarlyFence(afterReplacement(5), soundRuntime)).toContainEqual(
      KUBELET_STOPS,
    );
  });

  it('requires 65 more seconds if the kubelet can restart', () => {
    expect(findEarlyFence(afterReplacement(60), ASSUMED)).toContainEqual(
      KUBELET_STOPS,
    );
    expect(findEarlyFence(afterReplacement(65), ASSUMED)).toBeUndefined();
  });

  it('requires 45 more seconds of unbroken renewals if the runtime can hang', () => {
    const soon = afterUnbrokenRenewals(25);
    expect(findEarlyFence(soon, soundRuntime)).toBeUndefined();
    expect(findEarlyFence(afterUnbrokenRenewals(40), ASSUMED)).toContainEqual(
      expect.stringContaining('runtime hangs'),
    );
    expect(findEarlyFence(afterUnbrokenRenewals(45), ASSUMED)).toBeUndefined();
  });
});
