import { Rules } from './Rules';
import { Invariant, Violation } from './Violation';

/** Ends the exploration, unless this invariant is ignored. */
export function violate(
  { ignores }: Rules,
  invariant: Invariant,
  what: string,
) {
  if (!ignores.includes(invariant)) throw new Violation(invariant, what);
}
