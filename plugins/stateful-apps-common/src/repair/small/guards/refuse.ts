import { GuardResult, RepairGuard } from '../../../model';

/** @internal */
export function failedGuard(
  guard: RepairGuard,
  sentence: string,
  more: Partial<Pick<GuardResult, 'evidence' | 'command' | 'outcome'>> = {},
): GuardResult {
  return { guard, outcome: 'fail', sentence, evidence: [], ...more };
}
