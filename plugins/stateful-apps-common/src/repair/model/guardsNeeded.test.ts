import { RepairAction, RepairPlan } from '../../model';
import { bestSurvivorGuard } from '../consul/guards/bestSurvivor';
import { canFormAgainGuard } from '../consul/guards/canFormAgain';
import {
  lostServersFencedGuard,
  quorumLostGuard,
} from '../consul/guards/checkGuards';
import { Guard } from '../consul/guards/Guard';
import { nobodyElseActsGuard } from '../consul/guards/nobodyElseActs';
import { noWayBackGuard } from '../consul/guards/noWayBack';
import { planRepair } from '../planRepair';
import { explore } from './__testUtils__/explore';
import { observe } from './__testUtils__/observe';
import { Rules, RULES } from './__testUtils__/Rules';
import {
  apart,
  losingMore,
  lost,
  outnumbered,
  outsideVoterWronglyOff,
  rollingOut,
  scaledToOne,
  unseen,
  whole,
  withoutInfo,
  withoutPlace,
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

/** Every server that is left votes at once, rather than the best alone. */
function allVoting(plan: RepairPlan): RepairPlan {
  const steps = plan.steps.map(step => {
    const { action } = step;
    if (action?.type !== 'recover-peers') return step;
    const peers = action.peers.map(peer => ({ ...peer, non_voter: false }));
    return { ...step, action: { ...action, peers } };
  });
  return { ...plan, steps };
}

/** Each server that is left is told that it is alone, rather than all the same. */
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

/** The alarm that nobody raises. */
let mockMissing: 'whoReturned' | 'leadsWithoutData' | undefined;

function mockUnlessMissing(name: typeof mockMissing, path: string) {
  const alarm = jest.requireActual(path)[name!];
  return {
    [name!]: (...args: unknown[]) =>
      mockMissing === name ? undefined : alarm(...args),
  };
}

jest.mock('../transitions/whoReturned', () =>
  mockUnlessMissing('whoReturned', '../transitions/whoReturned'),
);
jest.mock('../transitions/leadsWithoutData', () =>
  mockUnlessMissing('leadsWithoutData', '../transitions/leadsWithoutData'),
);

afterEach(() => {
  jest.restoreAllMocks();
  mockMissing = undefined;
});

/** What is found from a start once these guards let everything pass. */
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
 * What the model does not know, and the test that fails without it:
 *
 * | guard                           | test                                        |
 * | ------------------------------- | ------------------------------------------- |
 * | rights for all steps            | `repairs.test.ts`: begins nothing that …    |
 * | drains, and raft's protocol     | `planRepair.test.ts`: refuses …             |
 * | claims that got an old volume   | `fenceOf.test.ts`: may find its data …      |
 * | those of small repairs          | `planSmall.test.ts`: refuse …               |
 */
describe('every guard is needed', () => {
  /** What happens without a guard, from where, and what it breaks. */
  const needed: Array<[string, Guard, World, Invariant]> = [
    [
      'data that still change are given up',
      quorumLostGuard,
      whole('claim'),
      'I8',
    ],
    [
      'a voter outside of the set is given up by one wrong word',
      noWayBackGuard,
      outsideVoterWronglyOff(),
      'I1',
    ],
    [
      'servers go on behind a cut',
      lostServersFencedGuard,
      lost('emptyDir', 1, 'replaced while cut', 'replaced while cut'),
      'I1',
    ],
    [
      'a log that is further ahead is left out',
      bestSurvivorGuard,
      unseen(),
      'I2',
    ],
    [
      'a roll-out takes the server that was kept',
      nobodyElseActsGuard,
      rollingOut(),
      'I4',
    ],
    ['no new cluster forms', canFormAgainGuard, withoutPlace(), 'I5'],
  ];

  it.each(needed)('else %s', (_what, guard, start, invariant) => {
    // The repair is stopped often enough, and mostly that is not what is looked for.
    const others: Invariant[] = ['I5', 'G11'];
    const ignores = others.filter(it => it !== invariant);
    expect(findWithout([guard], start, { ignores })).toBe(invariant);
  });

  it('is so for all that a lost quorum is looked at by', () => {
    const { guards } = planRepair(observe(rebuilt()))!;
    const names = needed.map(([, { name }]) => name);
    expect(names).toEqual(guards.map(({ guard }) => guard));
  });

  it.each<[string, Guard[], () => World]>([
    [
      'two that see claims which wait for servers to be asked for again',
      [noWayBackGuard, lostServersFencedGuard],
      scaledToOne,
    ],
    [
      'three that see servers which may come back with their data',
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

  it('else nobody says that a server is back whose machine was said to be off', () => {
    // What a wrong word costs by itself is not what is looked for.
    const ignores: Invariant[] = ['I2', 'I3', 'I4', 'I5'];
    mockMissing = 'whoReturned';
    expect(findWithout([], wronglyConfirmedOff(), { ignores })).toBe('G12');
  });

  it('else it is called done on a new cluster without the data, which were lost in the middle', () => {
    const start = () => lost('claim', 1, 'replaced', 'replaced');
    mockMissing = 'leadsWithoutData';
    expect(findWithout([], start())).toBeUndefined();
    expect(findWithout([], losingMore(start()))).toBe('I4');
  });

  it.each<[string, Partial<Rules>, World, Invariant]>([
    [
      'it begins though nobody has accepted what is lost',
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
      'it is called done on servers that differed before',
      { change: dropping('verify') },
      apart(),
      'G11',
    ],
    [
      'an executor acts that has lost its lock',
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
      'clients write what the restored snapshot takes away',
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
      'those that are behind outvote the best',
      { change: allVoting },
      outnumbered(),
      'I4',
    ],
    [
      'two servers lead',
      { change: eachAlone },
      lost('emptyDir', 2, 'replaced', 'replaced', 'replaced'),
      'I3',
    ],
    [
      'it stops where only the way forward is left',
      { change: withWayBack },
      restarted(),
      'I5',
    ],
    [
      'it is called done before the others have joined',
      { change: dropping('await', 'verify') },
      restarted(),
      'G11',
    ],
  ])('else %s', (_what, rules, start, invariant) => {
    expect(findWithout([], start, rules)).toBe(invariant);
  });
});
