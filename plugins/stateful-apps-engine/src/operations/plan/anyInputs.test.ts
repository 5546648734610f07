import * as fc from 'fast-check';
import { FIXTURE_NAMES, loadFixture } from '../../__fixtures__';
import {
  AppInputs,
  ConsulProbe,
  MemberProbe,
  RepairMove,
  RepairPlan,
  RepairRequest,
  RepairRun,
} from '../../common';
import { isAhead } from '../../status/consul/raftMarks';
import { approvedRun, onEmptyDir, quorumLostInputs } from '../__testUtils__';
import { nextMove } from '../run/nextMove';
import { pinsOf } from '../steps/pins';
import { planRepair } from './planRepair';

const lost = quorumLostInputs();
const bases = [
  lost,
  onEmptyDir(lost),
  ...FIXTURE_NAMES.map(name => loadFixture(name)),
];
const anyBase = fc.oneof(
  fc.constantFrom(...bases.slice(0, 2)),
  fc.constantFrom(...bases),
);

/** What a probe may lack, one bit each. */
const PARTS = [
  'leader',
  'peers',
  'members',
  'nodeId',
  'nodeName',
  'raft',
  'raftServers',
] as const;

function without(probe: ConsulProbe, parts: number): ConsulProbe {
  const left = { ...probe };
  PARTS.forEach((part, bit) => {
    if (Math.floor(parts / 2 ** bit) % 2 === 1) delete left[part];
  });
  return left;
}

/** Which parts of a fixture are unknown, removed or changed. */
interface Change {
  lacks: number[];
  logs: Array<{ term: number; index: number }>;
  notReady: number;
  pods: number;
  forgets: boolean;
}

const anyChange: fc.Arbitrary<Change> = fc.record({
  lacks: fc.array(fc.oneof(fc.constant(0), fc.nat(127)), { maxLength: 3 }),
  logs: fc.array(fc.record({ term: fc.nat(3), index: fc.nat(50) }), {
    maxLength: 3,
  }),
  notReady: fc.oneof(fc.constant(0), fc.nat(7)),
  pods: fc.oneof(fc.constant(9), fc.nat(3)),
  forgets: fc.boolean(),
});

function changed(
  base: AppInputs,
  { lacks, logs, notReady, pods, forgets }: Change,
): AppInputs {
  return {
    ...base,
    pods: base.pods.slice(0, pods),
    nodes: base.nodes.map((node, bit) =>
      Math.floor(notReady / 2 ** bit) % 2 === 1
        ? { ...node, ready: 'Unknown' as const }
        : node,
    ),
    history: forgets ? [] : base.history,
    probes: new Map<string, MemberProbe>(
      [...base.probes].map(([uid, probe], index) => {
        if (probe.kind !== 'consul') return [uid, probe];
        const log = logs[index];
        const other =
          log && probe.raft
            ? {
                ...probe,
                raft: {
                  ...probe.raft,
                  lastLogTerm: log.term,
                  lastLogIndex: log.index,
                },
              }
            : probe;
        return [uid, without(other, lacks[index] ?? 0)];
      }),
    ),
  };
}

function consulProbes({ probes }: AppInputs): ConsulProbe[] {
  return [...probes.values()].flatMap(it => (it.kind === 'consul' ? it : []));
}

/** Every possible request, applicable or not. The quorum repair is first. */
function requestsFor(inputs: AppInputs): RepairRequest[] {
  const probes = consulProbes(inputs);
  const servers = probes.flatMap(it => it.raftServers ?? []);
  const members = probes.flatMap(it => it.members ?? []);
  const numbers = [0, 1, 2, 3];
  return [
    { repair: 'quorum' },
    { repair: 'free-rollout' },
    { repair: 'restart' },
    { repair: 'roll-back' },
    ...numbers.flatMap((ordinal): RepairRequest[] => [
      { repair: 'restart-pod', ordinal },
      { repair: 'refresh-volume', ordinal },
      { repair: 'release-pod', ordinal },
      { repair: 'recreate-claim', ordinal },
      { repair: 'scale', replicas: ordinal },
    ]),
    ...[...new Set(servers.map(({ nodeId }) => nodeId))].map(
      (nodeId): RepairRequest => ({ repair: 'remove-peer', nodeId }),
    ),
    ...[...new Set(members.map(({ name }) => name))].map(
      (member): RepairRequest => ({ repair: 'force-leave', member }),
    ),
  ];
}

/** An index into the requests. Half of the time it selects the first. */
const anyNumber = fc.oneof(fc.constant(0), fc.nat(99));

function requestOf(inputs: AppInputs, number: number): RepairRequest {
  const requests = requestsFor(inputs);
  return requests[number % requests.length];
}

/** Operations that stop every targeted server, even a healthy one. */
const ENDS_SERVERS: ReadonlySet<RepairRequest['repair']> = new Set([
  'restart-pod',
  'refresh-volume',
  'recreate-claim',
  'restart',
]);

/** The rules that a plan violates, for any inputs and request. */
function faultsOf(
  plan: RepairPlan,
  inputs: AppInputs,
  { repair }: RepairRequest,
): string[] {
  const { guards, refusedBy, steps, survivors, loss } = plan;
  const refusal = guards.find(({ outcome }) => outcome !== 'pass');
  const points = steps.flatMap((step, index) =>
    step.isPointOfNoReturn ? [index] : [],
  );
  const isOrdered = survivors
    .slice(1)
    .every((survivor, index) => !isAhead(survivor, survivors[index]));
  const actions = steps.map(({ action }) => action);
  const isStrange = actions
    .flatMap(pinsOf)
    .some(pin => inputs.pods.every(({ uid }) => uid !== pin.podUid));
  const faults: Array<[string, boolean]> = [
    ['names another guard', refusedBy !== refusal?.guard],
    ['has steps and a refusal', steps.length > 0 === !!refusal],
    ['does not put the best first', !isOrdered],
    ['has several points of no return', points.length > 1],
    ['gains data', (loss?.atLeast ?? 0) < 0],
    ['touches a pod that is not there', isStrange],
  ];
  const destroys = repair === 'quorum' || repair === 'refresh-volume';
  if (destroys && !refusal) {
    const saves = actions[0]?.type.startsWith('save-');
    faults.push(
      ['does not save first', !saves],
      ['has no point of no return', !(points[0] > 0)],
    );
  }
  const isConsul = inputs.statefulSet.app.kind === 'consul';
  if (isConsul && ENDS_SERVERS.has(repair) && !refusal) {
    const isLed = consulProbes(inputs).some(
      ({ leader, raft, raftServers = [] }) =>
        leader || raft?.state === 'Leader' || raftServers.some(it => it.leader),
    );
    faults.push(['stops a healthy server without a leader', !isLed]);
  }
  return faults.flatMap(([what, isSo]) => (isSo ? [what] : []));
}

/** Whether a move is valid after this many finished steps. */
function isInOrder(move: RepairMove, done: number, steps: number): boolean {
  if (move.move === 'end') {
    return move.why.endsWith('.') && (move.state === 'done') === done >= steps;
  }
  // Only rollback steps run out of order, and they have a reason.
  const isOutOfTurn = move.move === 'do' && move.why !== undefined;
  return isOutOfTurn ? move.step > done : move.step === done;
}

/**
 * Every plan that has steps, with its inputs. Half of them are quorum repairs.
 */
const begun = bases.flatMap(inputs =>
  requestsFor(inputs).flatMap(request => {
    const plan = planRepair(inputs, request);
    if (!plan?.steps.length) return [];
    const { ref, statefulSet } = inputs;
    const more = { ref, request, setUid: statefulSet.uid };
    return [{ inputs, run: approvedRun(plan, more) }];
  }),
);
const anyBegun = fc.oneof(
  fc.constantFrom(...begun.filter(it => it.run.request.repair === 'quorum')),
  fc.constantFrom(...begun),
);

describe('for any inputs and request', () => {
  it('a plan has steps or a refusal, and saves before it destroys', async () => {
    await fc.assert(
      fc.property(anyBase, anyChange, anyNumber, (base, change, number) => {
        const inputs = changed(base, change);
        const request = requestOf(base, number);
        const plan = planRepair(inputs, request);
        const faults = plan ? faultsOf(plan, inputs, request) : [];
        expect([request, faults]).toEqual([request, []]);
      }),
      { numRuns: 1_000 },
    );
  });

  it('a repair continues in order, or ends', async () => {
    await fc.assert(
      fc.property(
        anyBegun,
        anyChange,
        fc.nat(20),
        fc.boolean(),
        fc.boolean(),
        ({ inputs, run: approved }, change, number, hasBegun, isCancelled) => {
          const { steps } = approved;
          const done = number % (steps.length + 1);
          const at = inputs.now;
          const run: RepairRun = {
            ...approved,
            isCancelled,
            steps: steps.map((step, index) => {
              if (index > done || (index === done && !hasBegun)) return step;
              const begins = { startedAt: at, notes: [] };
              return index === done
                ? begins
                : { ...begins, endedAt: at, outcome: 'done' };
            }),
          };
          const move = nextMove(run, changed(inputs, change));
          expect([move, isInOrder(move, done, steps.length)]).toEqual([
            move,
            true,
          ]);
        },
      ),
      { numRuns: 1_000 },
    );
  });
});
