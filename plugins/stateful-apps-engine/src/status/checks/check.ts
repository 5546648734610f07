import { Verdict } from '../../common';

/**
 * One entry in an ordered list of checks. The first check that returns a
 * verdict wins.
 */
export type Check<T, V extends Verdict = Verdict> = (
  subject: T,
) => V | undefined;

/** The verdict of the first check that has one. */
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
