import { RepairAction, RepairPlan } from '../../../common';
import { Guard } from '../../judge/prechecks/Guard';
import { nobodyElseActsGuard } from '../../judge/prechecks/nobodyElseActs';
import { planRepair } from '../../plan/planRepair';
import { bestSurvivorGuard } from '../../planners/quorum/guards/bestSurvivor';
import { canFormAgainGuard } from '../../planners/quorum/guards/canFormAgain';
import {
  lostServersFencedGuard,
  quorumLostGuard,
} from '../../planners/quorum/guards/checkGuards';
import { noWayBackGuard } from '../../planners/quorum/guards/noWayBack';
import { explore } from './__testUtils__/explore';
import { observe } from './__testUtils__/observe';
import { Rules, RULES } from './__testUtils__/Rules';
import {
  diverged,
  losingMore,
  lost,
  outnumbered,
  outsideVoterWronglyOff,
  rollingOut,
  scaledToOne,
  unseen,
  healthyCluster,
  withoutInfo,
  withUnschedulablePod,
  wronglyConfirmedOff,
} from './__testUtils__/situations';
import { Invariant } from './__testUtils__/Violation';
import { World } from './__testUtils__/World';

function dropping(...types: Array<RepairAction['type']>) {
  return (plan: RepairPlan): RepairPlan => ({
    ...plan,
    steps: plan.steps.filter(
      ({ action }) => !action || !types.includes(action.type),
    ),
  });
}

function bestFirst(plan: RepairPlan): RepairPlan {
  const steps = plan.steps.map(step =>
    step.action?.type === 'delete-pods'
      ? {
          ...step,
          action: { ...step.action, pods: [...step.action.pods].reverse() },
        }
      : step,
  );
  return { ...plan, steps };
}

/** Makes every survivor a voter, instead of only the best. */
function allVoting(plan: RepairPlan): RepairPlan {
  const steps = plan.steps.map(step => {
    const { action } = step;
    if (action?.type !== 'recover-peers') return step;
    const peers = action.peers.map(peer => ({ ...peer, non_voter: false }));
    return { ...step, action: { ...action, peers } };
  });
  return { ...plan, steps };
}

/** Gives each survivor a `peers.json` with only itself. */
function eachAlone(plan: RepairPlan): RepairPlan {
  const steps = allVoting(plan).steps.flatMap(step => {
    const { action } = step;
    if (action?.type !== 'recover-peers') return [step];
    return action.servers.map((server, index) => ({
      ...step,
      isPointOfNoReturn: index === 0,
      action: {
        ...action,
        servers: [server],
        peers: action.peers.filter(({ id }) => id === server.nodeId),
      },
    }));
  });
  return { ...plan, steps };
}

function withWayBack(plan: RepairPlan): RepairPlan {
  const steps = plan.steps.map(step => ({ ...step, isPointOfNoReturn: false }));
  return { ...plan, steps };
}

const rebuilt = () => lost('container', 1, 'replaced', 'replaced');
const restarted = () => lost('emptyDir', 1, 'replaced', 'replaced');

/** The detection that is disabled. */
let mockMissing: 'whoReturned' | 'leadsWithoutData' | undefined;

function mockUnlessMissing(name: typeof mockMissing, path: string) {
  const alarm = jest.requireActual(path)[name!];
  return {
    [name!]: (...args: unknown[]) =>
      mockMissing === name ? undefined : alarm(...args),
  };
}

jest.mock('../whoReturned', () =>
  mockUnlessMissing('whoReturned', '../whoReturned'),
);
jest.mock('../leadsWithoutData', () =>
  mockUnlessMissing('leadsWithoutData', '../leadsWithoutData'),
);

afterEach(() => {
  jest.restoreAllMocks();
  mockMissing = undefined;
});

/** The violation that is found from a start if these prechecks always pass. */
function findWithout(
  guards: readonly Guard[],
  start: World,
  rules: Partial<Rules> = {},
) {
  for (const guard of guards)
    jest.spyOn(guard, 'check').mockReturnValue(undefined);
  return explore([start], { ...RULES, ...rules }).violation?.invariant;
}

/**
 * The model does not cover these prechecks, which have their own tests:
 *
 * - Permissions for all steps: the backend's repair tests.
 * - Drains and the Raft protocol: `planRepair.test.ts`.
 * - PVCs that are bound to a used volume: `fenceOf.test.ts`.
 * - Maintenance operations: `planOperation.test.ts`.
 */
describe('every precheck is needed', () => {
  /**
   * What happens without a precheck, the start state, and the violated
   * invariant.
   */
  const needed: Array<[string, Guard, World, Invariant]> = [
    [
      'data that is still changing is given up',
      quorumLostGuard,
      healthyCluster('claim'),
      'I8',
    ],
    [
      'one wrong confirmation excludes a voter outside the StatefulSet',
      noWayBackGuard,
      outsideVoterWronglyOff(),
      'I1',
    ],
    [
      'servers keep running behind a partition',
      lostServersFencedGuard,
      lost('emptyDir', 1, 'replaced while cut', 'replaced while cut'),
      'I1',
    ],
    ['a more up-to-date log is excluded', bestSurvivorGuard, unseen(), 'I2'],
    [
      'a rollout replaces the survivor',
      nobodyElseActsGuard,
      rollingOut(),
      'I4',
    ],
    ['no new cluster forms', canFormAgainGuard, withUnschedulablePod(), 'I5'],
  ];

  it.each(needed)('otherwise %s', (_what, guard, start, invariant) => {
    // These invariants fail often, and are usually not the expected violation.
    const others: Invariant[] = ['I5', 'G11'];
    const ignores = others.filter(it => it !== invariant);
    expect(findWithout([guard], start, { ignores })).toBe(invariant);
  });

  it('covers every precheck of a quorum repair', () => {
    const { guards } = planRepair(observe(rebuilt()))!;
    const names = needed.map(([, { name }]) => name);
    expect(names).toEqual(guards.map(({ guard }) => guard));
  });

  it.each<[string, Guard[], () => World]>([
    [
      'two that detect the retained PVCs of a scale-down',
      [noWayBackGuard, lostServersFencedGuard],
      scaledToOne,
    ],
    [
      'three that detect servers which may return with their data',
      [noWayBackGuard, lostServersFencedGuard, bestSurvivorGuard],
      () => lost('claim', 1, 'off', 'off'),
    ],
  ])('has %s', (_what, guards, start) => {
    for (const guard of guards) {
      const others = guards.filter(it => it !== guard);
      expect(findWithout(others, start())).toBeUndefined();
      jest.restoreAllMocks();
    }
    expect(findWithout(guards, start())).toBe('I1');
  });

  it('otherwise the return of a server that was confirmed off goes unnoticed', () => {
    // The direct cost of a wrong confirmation is not under test.
    const ignores: Invariant[] = ['I2', 'I3', 'I4', 'I5'];
    mockMissing = 'whoReturned';
    expect(findWithout([], wronglyConfirmedOff(), { ignores })).toBe('G12');
  });

  it('otherwise a repair that lost its data is reported as done on an empty cluster', () => {
    const start = () => lost('claim', 1, 'replaced', 'replaced');
    mockMissing = 'leadsWithoutData';
    expect(findWithout([], start())).toBeUndefined();
    expect(findWithout([], losingMore(start()))).toBe('I4');
  });

  it.each<[string, Partial<Rules>, World, Invariant]>([
    [
      'the repair starts without the loss being accepted',
      { checksConsent: false },
      restarted(),
      'G9',
    ],
    [
      'Consul is restarted for nothing',
      { checksInfo: false },
      withoutInfo(),
      'I5',
    ],
    [
      'the repair is reported as done with diverged servers',
      { change: dropping('verify') },
      diverged(),
      'G11',
    ],
    [
      'an executor acts after losing its lock',
      { checksFence: false },
      restarted(),
      'I6',
    ],
    [
      'another pod of the same name is touched',
      { checksPins: false },
      restarted(),
      'I7',
    ],
    [
      'the only copy is touched',
      { change: dropping('save-data') },
      restarted(),
      'I8',
    ],
    [
      'clients write what the restored snapshot overwrites',
      { change: dropping('hold-clients', 'release-clients') },
      rebuilt(),
      'I4',
    ],
    [
      'a crash leaves half of a new cluster',
      { change: bestFirst },
      rebuilt(),
      'I5',
    ],
    [
      'lagging servers outvote the best survivor',
      { change: allVoting },
      outnumbered(),
      'I4',
    ],
    [
      'there are two leaders',
      { change: eachAlone },
      lost('emptyDir', 2, 'replaced', 'replaced', 'replaced'),
      'I3',
    ],
    [
      'the repair stops after the point of no return',
      { change: withWayBack },
      restarted(),
      'I5',
    ],
    [
      'the repair is reported as done before the others have joined',
      { change: dropping('await', 'verify') },
      restarted(),
      'G11',
    ],
  ])('otherwise %s', (_what, rules, start, invariant) => {
    expect(findWithout([], start, rules)).toBe(invariant);
  });
});
