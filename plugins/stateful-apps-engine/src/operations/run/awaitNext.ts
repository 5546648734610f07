import {
  ALL_OPERATIONS,
  AppInputs,
  isQuorumRepair,
  RepairCondition,
  RepairMove,
  RepairRun,
} from '../../common';
import { dueSince, hasTimedOut } from '../steps/progress';
import { STEPS } from '../steps/STEPS';
import { Condition } from './Condition';
import { leaderCondition, readyCondition, votersCondition } from './conditions';
import { pendingEffect } from './effects';
import {
  bootstrapInstructions,
  continueWithoutInstructions,
  rejoinInstructions,
} from './instructions';
import {
  awaitsNodes,
  changedReplicas,
  findObstacle,
  findRejectedPod,
  findRemedy,
} from './obstacles';
import { checkUpdated } from './paced';
import { minReadyMs } from './restartInTurn';
import { expandedCondition, reboundCondition } from './volumeConditions';
import { describeWait, timeSinceWait } from './waits';

const CONDITIONS: Record<RepairCondition, Condition> = {
  leader: leaderCondition,
  voters: votersCondition,
  ready: readyCondition,
  expanded: expandedCondition,
  rebound: reboundCondition,
};

/** A recent change may not be visible yet. */
const SEEN_MS = 2_000;

/**
 * The move of an `await` step, or of a `verify` step, which first waits for the
 * voters. Only probes from after the previous step count.
 *
 * @returns the reason as a string if the condition can no longer be met.
 */
export function awaitNext(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
  workedMs: number,
): RepairMove | string {
  const { action } = run.plan.steps[step];
  const until = action?.type === 'await' ? action.until : 'voters';
  const { check, limitMs } = CONDITIONS[until];
  const since = dueSince(run, step);
  const recent = <T extends { at: string }>(all?: ReadonlyMap<string, T>) =>
    new Map([...(all ?? [])].filter(([, { at }]) => Date.parse(at) > since));
  const now = {
    ...inputs,
    probes: recent(inputs.probes),
    reports: recent(inputs.reports),
  };
  // A quorum repair needs no check for pending effects: its conditions did not
  // hold before it.
  const isMaintenance = !isQuorumRepair(run.request);
  const unseen = isMaintenance ? pendingEffect(run, step, now) : undefined;
  const { isMet, isHopeless, sentence } = unseen
    ? { isMet: false, isHopeless: false, sentence: unseen }
    : (checkUpdated(run, step, now) ?? check(now, run));
  if (isHopeless) return sentence;
  if (isMet && Date.parse(inputs.now) - since >= SEEN_MS) {
    return action?.type === 'verify'
      ? { move: 'do', step }
      : { move: 'pass', step, found: sentence };
  }
  const waitedMs = Math.min(Date.parse(inputs.now) - since, workedMs);
  const changed = changedReplicas(run, step, inputs, waitedMs);
  if (changed) return { move: 'end', state: 'stopped', why: changed };
  const obstacle =
    !isMet && !unseen && ['voters', 'ready'].includes(until)
      ? (isMaintenance && findObstacle(run, inputs, waitedMs)) ||
        findRemedy(run, inputs, waitedMs)
      : undefined;
  if (obstacle?.isLasting) {
    return `The operation cannot finish. ${obstacle.sentence}`;
  }
  // The other waits keep their full time, because their later steps bring the data back.
  const cause =
    obstacle?.sentence ?? findRejectedPod(run, inputs) ?? describeWait(inputs);
  const why = cause ? `${sentence} ${cause}` : sentence;
  if (!obstacle && awaitsNodes(run, inputs))
    return { move: 'wait', step, why, isObstacle: true, isOpenEnded: true };
  const countedMs = Math.min(workedMs, timeSinceWait(run, inputs));
  if (
    !hasTimedOut(
      run,
      step,
      inputs,
      limitMs + minReadyMs(run, inputs),
      countedMs,
    )
  ) {
    return { move: 'wait', step, why };
  }
  return `${why} The step timed out.${instructionsFor(until, run, now)}`;
}

function instructionsFor(
  until: RepairCondition,
  run: RepairRun,
  inputs: AppInputs,
): string {
  return until === 'leader'
    ? continueWithoutInstructions(run, inputs) || bootstrapInstructions(run)
    : rejoinInstructions(run, inputs);
}

/** Whether this release can run an operation, which a later release may have planned. */
export function canRun({ request: { repair }, plan }: RepairRun): boolean {
  return (
    repair in ALL_OPERATIONS &&
    plan.steps.every(
      ({ action }) =>
        !action ||
        (action.type in STEPS &&
          (action.type !== 'await' || action.until in CONDITIONS)),
    )
  );
}
