import { lastSeen } from './lastSeen';
import { Recording } from './Recording';

/**
 * The backend polls one server every three seconds. An observation takes up to
 * two more if servers are silent.
 */
const TOLD_SECONDS = 5;

/**
 * Checks that the app stops being reported healthy soon after it loses its
 * leader, because writers notice the loss at once.
 *
 * @param slack - extra seconds allowed on a busy host.
 * @returns what was wrong, one sentence each.
 * @internal
 */
export function judgeLeaderLoss(
  { tracks, length }: Recording,
  slack = 0,
): string[] {
  const { leader = [], verdict = [] } = tracks;
  return leader.flatMap(({ value, from }, index) => {
    const due = from + TOLD_SECONDS + slack;
    if (value !== 'none' || lastSeen(leader, index, length) < due) return [];
    const said = verdict.findLast(phase => phase.from <= due);
    return said?.value.startsWith('healthy')
      ? [
          `It was healthy at ${due} s, though no leader was known since ${from} s.`,
        ]
      : [];
  });
}
