import { Phase } from './Recording';

/**
 * The last time at which a phase certainly held, in seconds.
 *
 * @param end - when the recording ended.
 * @internal
 */
export function lastSeen(
  track: readonly Phase[],
  index: number,
  end: number,
): number {
  return track[index].until ?? track[index + 1]?.from ?? end;
}
