import { Condition } from './CONDITIONS';
import { ANYWHERE } from './judgeVerdicts';

/** Acceptable for every new app. */
const FORMING = 'Forming';

/**
 * Checks the statuses reported for a deliberately misconfigured app.
 *
 * @param said - the status messages by reason, up to the expected one.
 * @param seconds - how long that took.
 * @param slack - extra seconds allowed on a busy host.
 * @returns what was wrong, one sentence each.
 */
export function judgeCondition(
  { mode, may = [], within }: Condition,
  said: ReadonlyMap<string, string>,
  seconds: number,
  slack = 0,
): string[] {
  const known = [...ANYWHERE, FORMING, ...may, mode];
  const wrong = [...said]
    .filter(([reason]) => !known.includes(reason))
    .map(
      ([reason, sentence]) => `${reason} was said, and is wrong: ${sentence}`,
    );
  if (seconds > within + slack) {
    wrong.push(`${mode} was said after ${seconds} s, not within ${within} s.`);
  }
  return wrong;
}
