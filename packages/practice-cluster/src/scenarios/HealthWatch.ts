import { denialsOf } from './denialsOf';
import { Look } from './Look';

/**
 * How long the API may still report healthy after a server's state contradicts
 * that.
 */
const LIMIT_MS = 3_000;

/**
 * Checks the plugin's API against the servers. An app must not be healthy while
 * a server knows no leader, or while all have lost the data. The API must also
 * not report a false loss of data, quorum, leader or voter.
 */
export class HealthWatch {
  /** What was wrong, one sentence each. */
  readonly complaints: string[] = [];
  /**
   * The longest delay before the API reported the app unhealthy, in
   * milliseconds.
   */
  longestMs = 0;
  /** When each thing that is wrong was first seen. */
  private readonly since = new Map<string, number>();
  /** Whether there was a time when no server had the data. */
  private wereGone = false;

  /** `slackMs` is the interval between two observations. */
  constructor(private readonly slackMs: number) {}

  note(look: Look): void {
    const { at, servers, view } = look;
    for (const [what, isSo] of findingsOf(servers)) {
      const since = this.sinceWhen(what, isSo, at);
      if (since === undefined || view?.verdict.state !== 'healthy') continue;
      this.longestMs = Math.max(this.longestMs, at - since);
      if (at - since <= LIMIT_MS + this.slackMs) continue;
      this.complaints.push(
        `healthy at ${at / 1000} s, though ${what} since ${since / 1000} s`,
      );
    }
    const keys = [...servers.values()].map(({ key }) => key);
    if (keys.includes(404) && !keys.includes(200)) this.wereGone = true;
    for (const denial of denialsOf(look, this.wereGone)) {
      const { said, truth, isSo, withinMs } = denial;
      const since = this.sinceWhen(truth, isSo, at);
      if (since === undefined || at - since <= withinMs + this.slackMs) {
        continue;
      }
      this.complaints.push(
        `${said} from ${since / 1000} to ${at / 1000} s, though ${truth}`,
      );
    }
  }

  /** When the condition began to hold; undefined while it does not. */
  private sinceWhen(
    what: string,
    isSo: boolean,
    at: number,
  ): number | undefined {
    if (!isSo) {
      this.since.delete(what);
      return undefined;
    }
    const since = this.since.get(what) ?? at;
    this.since.set(what, since);
    return since;
  }
}

/**
 * Each possible problem, and whether it applies. Silent servers are ignored.
 */
function findingsOf(servers: Look['servers']): Array<[string, boolean]> {
  const answering = [...servers];
  if (answering.length === 0) return [];
  return [
    ...answering.map(([role, { leader }]): [string, boolean] => [
      `${role} knows no leader`,
      leader === '',
    ]),
    ['the data are gone', answering.every(([, { key }]) => key === 404)],
  ];
}
