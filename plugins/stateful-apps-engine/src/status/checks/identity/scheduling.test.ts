import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../assessApp';

const NODE_GONE =
  "0/2 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity.";
const BINDING_FAILED =
  'running Reserve plugin "VolumeBinding": the claim is out of sync';

/** The next step for a pod with this scheduler message. */
function adviceAfter(leftOut: string[], message = NODE_GONE): string {
  const inputs = loadFixture('pending-no-node-fits');
  const [pod] = inputs.pods;
  pod.conditions[0].message = message;
  const { ordinal = 0, uid: podUid } = pod;
  const seen = (nodeId: string) => ({ podUid: nodeId, claimUids: {}, nodeId });
  const at = inputs.now;
  inputs.history = [
    { ordinal, at, from: seen('first'), to: seen('last') },
    { ordinal, at, from: seen('last'), to: { podUid, claimUids: {} } },
  ];
  const [{ next }] = assessApp({ ...inputs, leftOut }, 1).identities;
  return next!.sentence;
}

describe('a pod whose volume is on a lost node', () => {
  it('recommends restoring the node, unless a repair excluded its server', () => {
    const keep = /^Deleting the PVC would destroy .* Bring back the node/;
    expect(adviceAfter([])).toMatch(keep);
    expect(adviceAfter(['first'])).toMatch(keep);
    expect(adviceAfter(['last'])).toMatch(/^Delete the PVC.* Do not bring/);
  });
});

describe('a pod whose volume the scheduler fails to bind', () => {
  it('is not reported as lacking a node', () => {
    const inputs = loadFixture('pending-no-node-fits');
    inputs.pods[0].conditions[0].message = BINDING_FAILED;
    const { verdict } = assessApp(inputs, 1);
    expect(verdict.reason).toBe('VolumeUnavailable');
    expect(JSON.stringify(verdict)).not.toMatch(/cannot be scheduled/i);
  });

  it('waits for the scheduler at first, and not for a node', () => {
    const inputs = loadFixture('pending-no-node-fits');
    Object.assign(inputs.pods[0].conditions[0], {
      message: BINDING_FAILED,
      lastTransitionTime: inputs.now,
    });
    const { state, next } = assessApp(inputs, 1).verdict;
    expect(state).toBe('healing');
    expect(next?.sentence).toBe('The scheduler retries.');
  });

  it('keeps its PVC, even if a repair excluded the previous server', () => {
    expect(adviceAfter(['last'], BINDING_FAILED)).toBe(
      'Check the storage provisioner.',
    );
  });
});
