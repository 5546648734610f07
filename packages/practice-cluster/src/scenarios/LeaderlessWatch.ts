import { Look } from './Look';

/**
 * Measures how long the plugin's API still reports healthy while no server
 * knows a leader.
 */
export class LeaderlessWatch {
  /** The longest, in seconds; undefined while there was a leader all the time. */
  longest: number | undefined;
  private since: number | undefined;

  note({ at, servers, view }: Look): void {
    const answering = [...servers.values()];
    // The state of silent servers is unknown.
    if (answering.length === 0) return;
    if (answering.some(({ leader }) => leader !== '')) {
      this.since = undefined;
      return;
    }
    this.since ??= at;
    const isHealthy = view?.verdict.state === 'healthy';
    const seconds = isHealthy ? (at - this.since) / 1_000 : 0;
    this.longest = Math.max(this.longest ?? 0, seconds);
  }
}
