import { Verdict } from '../../model';

/**
 * One entry of an ordered list of checks. The first that gives a verdict has
 * the last word; their order is the documentation.
 *
 * @internal
 */
export type Check<T, V extends Verdict = Verdict> = (
  subject: T,
) => V | undefined;
