import { RepairMove, RepairRun } from '../../../../common';
import { whyNoConsent } from '../../../plan/consent';
import { planRepair } from '../../../plan/planRepair';
import { nextMove } from '../../nextMove';
import { applyMove, unstage } from './applyMove';
import { acceptsAll, approvalsOf } from './approvals';
import { checkDone, checkEnd } from './checkEnd';
import { copyOf } from './copyOf';
import { JUST_NOW, observe } from './observe';
import { isReached } from './raft';
import { Rules } from './Rules';
import { violate } from './violate';
import { World } from './World';

/** An operator approves the current plan, completely or in part. */
export function approve(world: World, rules: Rules): World[] {
  const inputs = observe(world);
  const made = planRepair(inputs)!;
  const refusal = made.guards.find(({ guard }) => guard === made.refusedBy);
  if (made.refusedBy) {
    if (refusal?.outcome === 'pass' || !refusal || made.steps.length > 0) {
      violate(rules, 'I9', `It was ${made.refusedBy}.`);
    }
    return [];
  }
  const plan = rules.change ? rules.change(made) : made;
  const run: RepairRun = {
    id: 'run',
    ref: inputs.ref,
    setUid: inputs.statefulSet.uid,
    request: { repair: 'quorum' },
    plan,
    state: 'running',
    steps: plan.steps.map(() => ({ notes: [] })),
    approvedBy: 'user:default/guest',
    reason: '',
    approvedAt: JUST_NOW,
    isCancelled: false,
  };
  const { log: best } = world.servers.find(
    ({ id }) => id === plan.survivors[0].nodeId,
  )!;
  return approvalsOf(plan).flatMap(approval => {
    const why = whyNoConsent(inputs.ref.name, plan, approval);
    if (why && rules.checksConsent) return [];
    const next = copyOf(world, `approved: ${plan.strategy}`);
    next.repair = {
      run,
      isAccepted: acceptsAll(world, best, approval),
      fence: 1,
      decision: undefined,
      sleeper: undefined,
      saved: {},
      snapshot: '',
      hasRescue: false,
      missing: 'nothing',
      hadFault: false,
      isDisturbed: false,
      best,
      isBeyond: false,
      since: '',
    };
    return [next];
  });
}

/**
 * Removes the staged `peers.json`. An unreachable server requires an operator.
 */
function takeBack(world: World, step: number) {
  const { run } = world.repair!;
  const { action } = run.plan.steps[step];
  if (action?.type !== 'recover-peers') return;
  const ids = action.servers.map(({ nodeId }) => nodeId);
  const servers = world.servers.filter(({ id }) => ids.includes(id));
  if (unstage(world, servers) === 'done') return;
  run.state = 'needs-person';
  run.why = 'A raft/peers.json may still exist.';
}

function note(run: RepairRun, move: RepairMove) {
  if (move.move === 'end') {
    run.state = move.state;
    run.why = move.why;
    return;
  }
  const step = run.steps[move.step];
  if (move.move === 'take-back') {
    const { why: text } = move;
    const notes = [{ at: JUST_NOW, text }];
    run.steps[move.step] = { endedAt: JUST_NOW, outcome: 'failed', notes };
    return;
  }
  step.startedAt ??= JUST_NOW;
  if (move.move === 'pass') {
    Object.assign(step, { endedAt: JUST_NOW, outcome: 'done' });
  }
  if (move.move === 'do' && move.why) run.why = move.why;
}

/**
 * Checks that a repair past its point of no return does not continue while an
 * excluded server runs.
 */
function checkAlarm(world: World, { move }: RepairMove, rules: Rules) {
  const { run, isBeyond } = world.repair!;
  if (!isBeyond || move === 'end') return;
  const other = world.servers.find(
    server => isReached(world, server) && run.plan.leftOut!.includes(server.id),
  );
  if (other) violate(rules, 'G12', `It was ${other.id}.`);
}

/** Only `await` and `verify` steps start with a wait. */
function isBeginning({ plan, steps }: RepairRun, step: number): boolean {
  const { action } = plan.steps[step];
  const isWaiting = action?.type === 'await' || action?.type === 'verify';
  return isWaiting && !steps[step].startedAt;
}

/** The executor observes, decides and journals its intent. */
function decide(world: World, rules: Rules): World[] {
  const { run } = world.repair!;
  const move = nextMove(run, observe(world), Infinity);
  checkAlarm(world, move, rules);
  if (move.move === 'wait' && !isBeginning(run, move.step)) return [];
  const what = 'step' in move ? `${move.move} ${move.step + 1}` : move.state;
  const next = copyOf(world, `${what}${'why' in move ? ` (${move.why})` : ''}`);
  const repair = next.repair!;
  const isRepeated = 'step' in move && !!run.steps[move.step].startedAt;
  note(repair.run, move);
  if (move.move === 'take-back') takeBack(next, move.step);
  if (repair.run.state !== 'running') checkEnd(next, rules);
  if (move.move === 'pass') checkDone(next, rules);
  // A sleeper that wakes up even later reaches no new states.
  if ('step' in move && move.step > (repair.sleeper?.step ?? move.step) + 1) {
    repair.sleeper = undefined;
  }
  if (move.move === 'do') {
    repair.decision = { step: move.step, fence: repair.fence, isRepeated };
  }
  return [next];
}

/**
 * The decision is executed, or the executor crashes before it, during it, or
 * before recording the outcome.
 */
function carryOut(world: World, rules: Rules): World[] {
  const decision = world.repair!.decision!;
  const { step, fence } = decision;
  const after = (event: string, change: (next: World) => void) => {
    const next = copyOf(world, `${event} ${step + 1}`);
    next.repair!.decision = undefined;
    change(next);
    return next;
  };
  const did = after('did', next => {
    const outcome = applyMove(next, decision, rules);
    if (outcome === 'unknown') return;
    const { steps } = next.repair!.run;
    const isDone = outcome === 'done';
    steps[step].endedAt = JUST_NOW;
    steps[step].outcome = isDone ? 'done' : 'failed';
    if (outcome === 'taken-back') delete steps[step].startedAt;
    checkDone(next, rules);
  });
  if (world.repair!.hadFault) return [did];
  const { action } = world.repair!.run.plan.steps[step];
  return [
    did,
    ...(action?.type === 'recover-peers'
      ? [
          after('prepared, and died before', next => {
            applyMove(next, decision, rules, 'prepared');
          }),
        ]
      : []),
    after('died in the middle of', next => {
      applyMove(next, decision, rules, 'begun');
    }),
    after('died right after', next => {
      applyMove(next, decision, rules);
    }),
    after('fell asleep before', next => {
      Object.assign(next.repair!, {
        sleeper: decision,
        fence: fence + 1,
        hadFault: true,
      });
    }),
  ];
}

function wakeUp(world: World, rules: Rules): World[] {
  const { sleeper } = world.repair!;
  if (!sleeper) return [];
  const next = copyOf(world, `woke up and did ${sleeper.step + 1}`);
  next.repair!.sleeper = undefined;
  applyMove(next, sleeper, rules);
  return [next];
}

/** Everything that executors may do next. */
export function executorEvents(world: World, rules: Rules): World[] {
  const { repair } = world;
  if (!repair) return approve(world, rules);
  if (repair.run.state !== 'running') return wakeUp(world, rules);
  return [
    ...(repair.decision ? carryOut(world, rules) : decide(world, rules)),
    ...wakeUp(world, rules),
  ];
}
