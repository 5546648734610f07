import { AppInputs, RepairCondition, RepairMove, RepairRun } from '../../model';
import {
  Condition,
  leaderCondition,
  readyCondition,
  votersCondition,
} from './conditions';
import { pendingEffect } from './effects';
import {
  bootstrapInstructions,
  continueWithoutInstructions,
  rejoinInstructions,
} from './instructions';
import { dueSince, hasTimedOut } from './progress';

const CONDITIONS: Record<RepairCondition, Condition> = {
  leader: leaderCondition,
  voters: votersCondition,
  ready: readyCondition,
};

/** A change of a moment ago may not be seen yet. */
const SEEN_MS = 2_000;

/**
 * The move of a step that waits for something, or that looks at it more closely
 * once it is seen. Only what was said after the step before counts.
 *
 * @returns the reason where it will not be seen any more.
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
  const probes = new Map(
    [...inputs.probes].filter(([, { at }]) => Date.parse(at) > since),
  );
  const now = { ...inputs, probes };
  // A lost quorum is known by what comes after it alone.
  const isSmall = run.request.repair !== 'quorum';
  const unseen = isSmall ? pendingEffect(run, step, now) : undefined;
  const { isMet, isHopeless, sentence } = unseen
    ? { isMet: false, isHopeless: false, sentence: unseen }
    : check(now, run);
  if (isHopeless) return sentence;
  if (isMet && Date.parse(inputs.now) - since >= SEEN_MS) {
    return action?.type === 'verify'
      ? { move: 'do', step }
      : { move: 'pass', step, found: sentence };
  }
  if (!hasTimedOut(run, step, inputs, limitMs, workedMs)) {
    return { move: 'wait', step, why: sentence };
  }
  const wayOn =
    until === 'leader'
      ? continueWithoutInstructions(run, now) || bootstrapInstructions(run)
      : rejoinInstructions(run, now);
  return `${sentence} The step timed out.${wayOn}`;
}
