import { AdviceCounts, AppInputs } from '../model';
import { createAdviceCase } from './createCase';
import { runChecks } from './runChecks';

/** How much `advise` would say, without writing it. Pure; does not throw. @public */
export function countAdvice(inputs: AppInputs): AdviceCounts {
  const counts: AdviceCounts = { high: 0, medium: 0, low: 0 };
  for (const { severity } of runChecks(createAdviceCase(inputs)).findings) {
    counts[severity] += 1;
  }
  return counts;
}
