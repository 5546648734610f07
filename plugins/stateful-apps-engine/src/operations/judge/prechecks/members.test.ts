import {
  LEADERLESS,
  MemberCase,
  memberInputs,
} from '../../../__fixtures__/memberInputs';
import { AppInputs, ForecastQuestion, RepairRequest } from '../../../common';
import { drainOrder } from '../../../forecast/drainOrder';
import { forecast } from '../../../forecast/forecast';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { planRepair } from '../../plan/planRepair';
import { nextMove } from '../../run/nextMove';

const RESTART: RepairRequest = { repair: 'restart' };
const scale = (replicas: number) => ({ repair: 'scale', replicas }) as const;
const restartPod = (ordinal: number) =>
  ({ repair: 'restart-pod', ordinal }) as const;

function withoutVolumes(): AppInputs {
  const inputs = memberInputs();
  inputs.statefulSet.app.data!.path = '/elsewhere';
  return inputs;
}

function withoutDataDirectory(): AppInputs {
  const inputs = memberInputs();
  delete inputs.statefulSet.app.data;
  for (const pod of inputs.pods) {
    pod.volumes = pod.volumes.filter(({ claimName }) => claimName);
  }
  return inputs;
}

function scaledTo(replicas: number, cases: MemberCase[]): AppInputs {
  const inputs = memberInputs(cases);
  inputs.statefulSet.replicas = replicas;
  return inputs;
}

describe('forecasts with a member health provider', () => {
  it.each<[ForecastQuestion, string, number[]]>([
    [{ type: 'delete-pods', ordinals: [0] }, 'continues', [2, 3]],
    [{ type: 'lose-pods', ordinals: [1] }, 'interrupted', [2, 3]],
    [{ type: 'lose-pods', ordinals: [0, 2] }, 'interrupted', [1, 3]],
    [{ type: 'roll-out' }, 'interrupted', [2, 3, 2, 3, 2, 3]],
    [{ type: 'scale', replicas: 2 }, 'reduced', [2, 2]],
    [{ type: 'scale', replicas: 1 }, 'quorum-lost', [1, 1]],
  ])('%j is %s', (question, outcome, alive) => {
    const result = forecast(memberInputs(), question);
    expect(result.outcome).toBe(outcome);
    expect(result.steps.map(it => it.quorum?.aliveVoters)).toEqual(alive);
  });

  it('a rollout without a readiness probe is at risk', () => {
    const inputs = memberInputs([], { hasReadinessProbe: false });
    expect(forecast(inputs, { type: 'roll-out' }).outcome).toBe('at-risk');
  });

  it('losing all pods may deadlock with OrderedReady', () => {
    const inputs = memberInputs();
    inputs.statefulSet.podManagementPolicy = 'OrderedReady';
    const result = forecast(inputs, { type: 'lose-pods', ordinals: [0, 1, 2] });
    expect(result.outcome).toBe('unknown');
    expect(result.sentence).toContain('Worst case: Quorum is lost');
  });

  it('data is lost only with its last copy', () => {
    const outcomeOf = (ordinals: number[]) =>
      forecast(withoutVolumes(), { type: 'lose-pods', ordinals }).outcome;
    expect([[0], [0, 1], [0, 1, 2]].map(outcomeOf)).toEqual([
      'unknown',
      'quorum-lost',
      'data-lost',
    ]);
  });

  it("the leader's node is drained last", () => {
    const { nodes } = drainOrder(memberInputs());
    expect(nodes.at(-1)).toMatchObject({
      leads: true,
      identities: ['consul-persistent-1'],
    });
  });
});

describe('prechecks with a member health provider', () => {
  const full = { severity: 'critical', message: 'It is full.' } as const;

  it.each<[string, AppInputs, RepairRequest, RegExp]>([
    [
      'scaling to 1',
      memberInputs(),
      scale(1),
      /ctl remove <id> \(consul-persistent-1 is m1/,
    ],
    ['scaling to 0', memberInputs(), scale(0), /loses quorum/],
    ['scaling to 2 with one down', memberInputs(['down']), scale(2), /is lost/],
    [
      'scaling to 1 with two down',
      memberInputs([LEADERLESS, 'down', 'down']),
      scale(1),
      /Quorum is lost/,
    ],
    [
      "a restart that relies on a member's unknown health check",
      memberInputs([{ serving: undefined }]),
      restartPod(2),
      /majority would depend on consul-persistent-0/,
    ],
    ['a restart with one silent', memberInputs(['silent']), RESTART, /1 of 3/],
    [
      'a restart of a voter beside a learner',
      memberInputs([{ role: 'learner' }]),
      restartPod(2),
      /1 of 2/,
    ],
    [
      'a restart with an unknown quorum',
      memberInputs(['silent', 'silent', 'silent']),
      RESTART,
      /Quorum unknown/,
    ],
    ['a restart without volumes', withoutVolumes(), RESTART, /lost its data/],
    [
      'a restart with an unknown data directory',
      withoutDataDirectory(),
      RESTART,
      /keeps its data/,
    ],
    [
      'a restart of members that leave',
      memberInputs([], { leavesOnStop: true }),
      RESTART,
      /leaves the cluster/,
    ],
    [
      'a restart with a critical problem',
      memberInputs([{ problems: [full] }]),
      RESTART,
      /It is full/,
    ],
  ])('refuse %s', (_, inputs, request, why) => {
    const plan = planRepair(inputs, request)!;
    expect(plan.refusedBy).toBe('QuorumKept');
    const refusal = plan.guards.find(({ guard }) => guard === 'QuorumKept');
    expect(refusal?.sentence).toMatch(why);
  });

  it('allow scaling to 2, and name the command', () => {
    const plan = planRepair(memberInputs(), scale(2));
    expect(plan?.refusedBy).toBeUndefined();
    expect(plan?.why).toContain('ctl remove <id> (consul-persistent-2 is m2)');
  });

  it("show the provider's own way to scale", () => {
    const { why } = planRepair(
      memberInputs([], { scaleHint: 'Use Helm.' }),
      scale(2),
    )!;
    expect(why).toContain('Use Helm.');
    expect(why).not.toContain('ctl remove');
  });

  it('refuse to stop only the member that objects', () => {
    const inputs = memberInputs([{}, {}, { stopBlocker: 'It is syncing.' }]);
    const refusals = [RESTART, restartPod(2), scale(2), restartPod(0)].map(
      request =>
        planRepair(inputs, request)!.guards.find(it => it.outcome !== 'pass')
          ?.sentence,
    );
    const refusal =
      'consul-persistent-2 must not be stopped now. It is syncing.';
    expect(refusals).toEqual([refusal, refusal, refusal, undefined]);
  });

  it('allow scaling back up without a quorum', () => {
    const inputs = scaledTo(1, [LEADERLESS, 'down', 'down']);
    expect(planRepair(inputs, scale(3))).toMatchObject({
      why: expect.stringContaining('ctl add'),
    });
  });

  it.each<MemberCase>(['silent', { serving: undefined }])(
    'allow restarting the member that is %j',
    member => {
      const plan = planRepair(memberInputs([member]), restartPod(0));
      expect(plan?.steps).toHaveLength(2);
    },
  );

  it('allow scaling away a removed member whose PVC is deleted with it', () => {
    const members = [{ id: 'm0' }, { id: 'm1' }];
    const inputs = memberInputs([{}, {}, 'silent'], {}, { members });
    const pod = inputs.pods.find(({ ordinal }) => ordinal === 2)!;
    pod.conditions.find(({ type }) => type === 'Ready')!.status = 'False';
    inputs.statefulSet.claimRetention.whenScaled = 'Delete';
    const plan = planRepair(inputs, scale(2));
    expect(plan?.refusedBy).toBeUndefined();
    expect(plan?.loss?.sentence).toContain('consul-persistent-2 is deleted');
  });

  it('allow deleting a leftover PVC only while there is a leader', () => {
    const deleteLast = (inputs: AppInputs) => {
      const { name } = inputs.claims.find(it => it.name.endsWith('-2'))!;
      return planRepair(inputs, { repair: 'delete-claim', claim: name })!;
    };
    const lost = deleteLast(scaledTo(1, [LEADERLESS, 'down', 'down']));
    expect(lost.refusedBy).toBe('OthersHaveData');
    expect(deleteLast(scaledTo(2, [{}, {}, 'down'])).steps).toHaveLength(1);
  });

  it('warn of downtime if there is one member', () => {
    const alone = { role: 'leader' as const, members: [{ id: 'm0' }] };
    const inputs = scaledTo(1, [alone, 'down', 'down']);
    expect(planRepair(inputs, RESTART)?.why).toContain('it is down while');
  });
});

describe('a restart with a member health provider', () => {
  const start = memberInputs();
  const plan = planRepair(start, RESTART)!;
  const at = (seconds: number) =>
    new Date(Date.parse(start.now) + seconds * 1000).toISOString();
  const run = approvedRun(plan, {
    request: RESTART,
    setUid: start.statefulSet.uid,
  });

  it('deletes the leader last, and waits after each pod', () => {
    const order = plan.steps.map(({ action }) =>
      action?.type === 'delete-pods' ? action.pods[0].pod : action?.type,
    );
    expect(order.join(' ')).toBe(
      'consul-persistent-2 await consul-persistent-0 await consul-persistent-1 await',
    );
  });

  it('starts only on current reports', () => {
    expect(nextMove(run, start).move).toBe('do');
    expect(nextMove(run, { ...start, now: at(31) }).move).toBe('wait');
  });

  it.each([
    ['has caught up', {}, 5, 'pass'],
    ['is behind', { applied: 1 }, 5, 'wait'],
    ['has an unknown health check', { serving: undefined }, 5, 'wait'],
    ['was queried before the deletion', {}, 0, 'wait'],
  ])('after a ready pod whose member %s', (_, report, seconds, move) => {
    const inputs = { ...memberInputs([{}, {}, report]), now: at(6) };
    const probes = [...inputs.reports!.values()];
    const pod = inputs.pods.find(({ ordinal }) => ordinal === 2)!;
    probes.find(({ podUid }) => podUid === pod.uid)!.podUid = 'new';
    pod.uid = 'new';
    inputs.reports = new Map(
      probes.map(probe => [probe.podUid, { ...probe, at: at(seconds) }]),
    );
    const done = { startedAt: at(1), endedAt: at(1), outcome: 'done' } as const;
    const steps = [{ ...done, notes: [] }, ...run.steps.slice(1)];
    expect(nextMove({ ...run, steps }, inputs)).toMatchObject({
      move,
      step: 1,
    });
  });
});
