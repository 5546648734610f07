import {
  LOST_AT,
  onEmptyDir,
  quorumLostInputs,
} from '../../__testUtils__/quorumLostInputs';
import { planRepair } from '../../plan/planRepair';

const after = seconds =>
  new Date(Date.parse(LOST_AT) + seconds * 1000).toISOString();

/** The inputs some seconds after the loss, with kubelets that renew every 10 s. */
function at(seconds, inputs = quorumLostInputs()) {
  const now = after(seconds);
  const renewedAt = after(seconds - (seconds % 10));
  return {
    ...inputs,
    now,
    pods: inputs.pods.map(pod =>
      pod.ordinal > 0 ? { ...pod, creationTimestamp: LOST_AT } : pod,
    ),
    probes: new Map(
      [...inputs.probes].map(([uid, probe]) => [uid, { ...probe, at: now }]),
    ),
    nodeLeases: inputs.nodeLeases.map(lease => ({ ...lease, renewedAt })),
  };
}

describe('a quorum repair that only needs time', () => {
  it('stays refused, and waits for the last precheck', () => {
    const plan = planRepair(at(24));
    expect(plan).toMatchObject({ refusedBy: 'QuorumLost', steps: [] });
    expect(plan.loss).toBeUndefined();
    expect(plan.guards[0].passesAt).toBe(after(30));
    expect(plan.wait.until).toBe(after(85));
    expect(plan.wait.sentence).toBe(
      'Waiting until the lost servers have stopped.',
    );
  });

  it('keeps its deadline, and can be approved by then', () => {
    for (const seconds of [5, 31, 58, 79]) {
      expect(planRepair(at(seconds)).wait.until).toBe(after(85));
    }
    const { refusedBy, wait } = planRepair(at(80));
    expect({ refusedBy, wait }).toEqual({});
  });

  it.each([
    ['save-and-rebuild', quorumLostInputs()],
    ['restart-in-place', onEmptyDir(quorumLostInputs())],
  ])('expects the steps of %s, without commands', (strategy, inputs) => {
    const { wait } = planRepair(at(24, inputs));
    const final = planRepair(at(80, inputs));
    expect(wait).toMatchObject({ strategy, loss: final.loss });
    expect(wait.steps).toEqual(
      final.steps.map(({ sentence, isPointOfNoReturn }) => ({
        sentence,
        isPointOfNoReturn,
      })),
    );
  });

  it.each([
    ['a Lease cannot be read', { nodeLeases: [] }],
    ['the lost servers ran in an unknown location', { history: [] }],
  ])('promises nothing if %s', (_, change) => {
    const plan = planRepair({ ...at(24), ...change });
    expect(plan.refusedBy).toBeDefined();
    expect(plan.wait).toBeUndefined();
  });

  it('promises nothing if another precheck fails', () => {
    const inputs = at(24);
    const statefulSet = { ...inputs.statefulSet, deletionTimestamp: LOST_AT };
    expect(planRepair({ ...inputs, statefulSet }).wait).toBeUndefined();
  });
});
