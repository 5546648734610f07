import {
  AppInputs,
  appUidOf,
  isForwardOnly,
  RepairMove,
  RepairRun,
  RestoreRequest,
} from '../../common';
import { assessConsul } from '../../status/consul/assessConsul';
import { createContext } from '../../status/createContext';
import { planRestore } from '../planners/restore/planRestore';
import { hasTimedOut, timeTried } from '../steps/progress';
import { awaitNext } from './awaitNext';
import { describeOomKills, describeResult } from './describeRestore';
import {
  awaitApp,
  describeCancellation,
  failureOf,
  isCancelledInTime,
} from './interruptions';

/** How long a restore waits for an unknown precheck. */
const WAIT_MS = 10 * 60_000;
/** How long a step without an outcome is retried. A transfer that is under way has its own deadline. */
const RETRY_MS = 30 * 60_000;

/**
 * The next move of a restore; see `nextMove`. The prechecks run again before
 * each step up to the point of no return. After it, the restore only goes forward.
 *
 * @param step - The step that is due, or -1 after the last one.
 */
export function nextRestoreMove(
  run: RepairRun,
  request: RestoreRequest,
  step: number,
  inputs: AppInputs | undefined,
  workedMs: number,
): RepairMove {
  if (step < 0) {
    const isVerified = run.plan.steps.some(
      ({ action }, index) =>
        action?.type === 'verify-restore' &&
        run.steps[index].outcome === 'done',
    );
    const state = isVerified ? 'done' : 'needs-person';
    return { move: 'end', state, why: describeResult(run, request, inputs) };
  }
  const { startedAt, notes } = run.steps[step];
  const lastNote = notes.at(-1)?.text ?? '';
  const hasBegun = isForwardOnly(run);
  const fail = (cause: string): RepairMove => ({
    move: 'end',
    state: hasBegun ? 'needs-person' : 'stopped',
    why: [
      cause,
      ...describeOomKills(run, inputs),
      hasBegun ? wayOut(run) : 'Nothing was restored.',
    ].join(' '),
  });

  const failure = failureOf(run.steps[step]);
  if (failure) return fail(failure);
  if (isCancelledInTime(run)) return fail(describeCancellation(run, 'restore'));
  if (!inputs) return awaitApp(step, workedMs, fail);
  if (appUidOf(inputs.statefulSet) !== run.setUid) {
    return fail('The StatefulSet was deleted and recreated.');
  }
  if (run.plan.steps[step].action?.type === 'await') {
    const isExpired = Date.parse(inputs.now) > Date.parse(run.plan.expiresAt);
    if (isExpired && !startedAt) return fail('The plan has expired.');
    const next = awaitNext(run, step, inputs, workedMs);
    return typeof next === 'string' ? fail(next) : next;
  }
  if (!hasBegun) {
    const blocker = findBlocker(run, request, inputs);
    if (blocker) {
      return blocker.isFinal ||
        hasTimedOut(run, step, inputs, WAIT_MS, workedMs)
        ? fail(blocker.why)
        : { move: 'wait', step, why: blocker.why };
    }
  }
  return timeTried(run.steps[step], inputs, workedMs) <= RETRY_MS
    ? { move: 'do', step }
    : fail(`The outcome of step ${step + 1} is unknown. ${lastNote}`.trim());
}

function findBlocker(
  { plan: { backup } }: RepairRun,
  request: RestoreRequest,
  inputs: AppInputs,
): { why: string; isFinal: boolean } | undefined {
  const plan = backup && planRestore(inputs, request, backup);
  if (!plan) {
    return { why: 'The app is no longer a Consul cluster.', isFinal: true };
  }
  const refusal = plan.guards.find(({ outcome }) => outcome !== 'pass');
  if (refusal) {
    return { why: refusal.sentence, isFinal: refusal.outcome === 'fail' };
  }
  return assessConsul(createContext(inputs)).quorum.leader
    ? undefined
    : { why: 'There is no leader.', isFinal: false };
}

function wayOut({ safetyBackup }: RepairRun): string {
  const undo = safetyBackup
    ? `, or undo it with the safety backup ${safetyBackup}`
    : '';
  return `The data may be restored in part or in full. Compare the backup with the live keys, then run the restore again${undo}.`;
}
