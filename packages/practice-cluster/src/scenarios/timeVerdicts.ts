import { Phase, Recording } from './Recording';
import { Telling } from './Scenario';

/** An expected status, with the time at which it was reported. */
export interface TimedTelling extends Telling {
  /** Seconds from its cause until it was first seen; absent if it never was. */
  seconds?: number;
  /** Seconds without a leader by then; absent if there was a leader. */
  leaderless?: number;
}

/** The status reason in a recorded phase. @internal */
export function reasonOf({ value }: Phase): string {
  return value.split(' ')[1];
}

/** Finds the expected statuses in order, skipping the initial healthy phase. */
export function timeVerdicts(
  tells: readonly Telling[],
  { tracks }: Recording,
): TimedTelling[] {
  const { verdict = [], leader = [] } = tracks;
  let last = verdict[0]?.value.startsWith('healthy') ? 0 : -1;
  return tells.map(telling => {
    const { reason, after = 0 } = telling;
    const index = verdict.findIndex(
      (phase, at) =>
        at > last && phase.from >= after && reasonOf(phase) === reason,
    );
    if (index < 0) return telling;
    last = index;
    const { from } = verdict[index];
    const led = leader.findLast(phase => phase.from <= from);
    return {
      ...telling,
      seconds: from - after,
      ...(led?.value === 'none' && { leaderless: from - led.from }),
    };
  });
}
