import { AppInputs, GuardResult, RepairPlan } from '../../common';

/** A plan expires, because its pods, addresses and IDs can change. */
const VALID_MS = 10 * 60_000;

/**
 * A plan with only the precheck results, which is the whole plan if a precheck
 * refuses it.
 */
export function planWithoutSteps(
  { now }: AppInputs,
  guards: GuardResult[],
): RepairPlan {
  const refused = guards.find(({ outcome }) => outcome !== 'pass');
  return {
    guards,
    ...(refused && { refusedBy: refused.guard }),
    survivors: [],
    steps: [],
    untouched: [],
    madeAt: now,
    expiresAt: new Date(Date.parse(now) + VALID_MS).toISOString(),
  };
}
