import { Evidence, Verdict, wholeSeconds } from '../../common';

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

export const VALUE_LENGTH = 200;

/** One piece of evidence, with its value truncated. */
export function evidence(
  object: string,
  field: string,
  value: unknown,
  at?: string,
): Evidence {
  const text = String(value);
  return {
    object,
    field,
    value:
      text.length > VALUE_LENGTH ? `${text.slice(0, VALUE_LENGTH - 1)}…` : text,
    ...(at && { at: wholeSeconds(at) }),
  };
}
