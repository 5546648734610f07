import { FixtureName, loadFixture } from '../../../__fixtures__';
import { OperationRequest } from '../../plan/planOperation';
import { planRepair } from '../../plan/planRepair';

function planOn(
  build: string | undefined,
  request: OperationRequest,
  fixture: FixtureName = 'consul-no-volume',
) {
  const inputs = loadFixture(fixture);
  const probes = new Map(
    [...inputs.probes].map(([uid, probe]) => [uid, { ...probe, build }]),
  );
  const plan = planRepair({ ...inputs, probes }, request)!;
  return { ...plan, types: plan.steps.map(({ action }) => action?.type) };
}

const RESTART_LEADER = { repair: 'restart-pod', ordinal: 0 } as const;

describe('maintenance operations and the version of Consul', () => {
  it.each(['1.15.0', '1.15.2+ent', 'v1.22.5', '1.100.0', '2.0.0'])(
    'transfers leadership on %s',
    build => {
      const { types, why } = planOn(build, RESTART_LEADER);
      expect(types[0]).toBe('transfer-leader');
      expect(why).not.toContain('1.15');
    },
  );

  it.each(['1.14.11', '1.9.17', '0.16.0', 'dev', undefined])(
    'restarts the leader without a transfer on %s, and warns of the election',
    build => {
      const { types, why, refusedBy } = planOn(build, RESTART_LEADER);
      expect(refusedBy).toBeUndefined();
      expect(types).toEqual(['delete-pods', 'await']);
      expect(why).toMatch(/requires Consul 1\.15.* Writes may pause/);
    },
  );

  it('does not warn when a follower restarts', () => {
    const { why } = planOn('1.14.11', { repair: 'restart-pod', ordinal: 1 });
    expect(why).not.toContain('1.15');
  });

  it('restarts all servers with the leader last', () => {
    const { steps, types, why } = planOn('1.14.11', { repair: 'restart' });
    expect(types).not.toContain('transfer-leader');
    expect(steps.at(-2)?.action).toMatchObject({ pods: [{ pod: 'consul-0' }] });
    expect(why).toContain('runs 1.14.11');
  });

  it("refuses to delete the leader's data, and suggests no missing command", () => {
    const refusals = [0, 1, 2].flatMap(ordinal =>
      planOn(
        '1.14.11',
        { repair: 'refresh-volume', ordinal },
        'consul-persistent-healthy',
      ).guards.filter(({ outcome }) => outcome !== 'pass'),
    );
    expect(refusals).toEqual([
      expect.objectContaining({
        guard: 'OthersHaveData',
        sentence: expect.stringContaining('runs 1.14.11'),
        command: expect.not.stringContaining('transfer-leader'),
      }),
    ]);
  });
});
