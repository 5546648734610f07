import { AssessContext } from '../../assess/context/AssessContext';

/**
 * Since when the quorum is seen lost without a break.
 *
 * @returns `undefined` where it was not so the last time.
 * @internal
 */
export function lossSeenSince({ inputs }: AssessContext): string | undefined {
  const { reason, since } = inputs.previous?.verdict ?? {};
  return reason === 'QuorumLost' || reason === 'AllLost' ? since : undefined;
}
