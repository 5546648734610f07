import { wholeSeconds } from '../../lib/format';
import { Evidence, Verdict } from '../../model';

/**
 * One entry of an ordered list of checks. The first that gives a verdict has
 * the last word; their order is the documentation.
 *
 * @internal
 */
export type Check<T, V extends Verdict = Verdict> = (
  subject: T,
) => V | undefined;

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

const VALUE_LENGTH = 200;

/** One fact with its value cut to what evidence may hold. @internal */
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
