import { IdentityView } from '../model';
import { wholeSeconds } from './wholeSeconds';
import { AssessContext } from './context/AssessContext';

type Seen = Pick<IdentityView, 'reason' | 'since'>;

/**
 * Since when something has been said of the app or of an identity: since the
 * view before if that said the same, else since now.
 *
 * @param reasons - that count as the same.
 * @param ordinal - of the identity; left out for the app.
 * @internal
 */
export function seenSince(
  { inputs }: AssessContext,
  reasons: readonly string[],
  ordinal?: number,
): string {
  const { previous, now } = inputs;
  const last: Seen | undefined =
    ordinal === undefined
      ? previous?.verdict
      : previous?.identities.find(item => item.ordinal === ordinal);
  return last?.since !== undefined && reasons.includes(last.reason)
    ? last.since
    : wholeSeconds(now);
}
