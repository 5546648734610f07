import { Verdict } from '../../model';
import { Check } from './Check.part';

/** The verdict of the first check that has one. @internal */
export function firstVerdict<T, V extends Verdict>(
  checks: ReadonlyArray<Check<T, V>>,
  subject: T,
): V | undefined {
  for (const check of checks) {
    const verdict = check(subject);
    if (verdict) return verdict;
  }
  return undefined;
}
