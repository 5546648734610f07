/** Counts the API server's open streams. */
export class Counters {
  private streams = 0;
  private logs = 0;

  static create(): Counters {
    return new Counters();
  }

  private constructor() {}

  /** Watches and followed logs whose connection is open. */
  get openStreams(): number {
    return this.streams;
  }

  /** Followed logs whose connection is open. */
  get openLogs(): number {
    return this.logs;
  }

  /** @internal */
  countStream(change: 1 | -1): void {
    this.streams += change;
  }

  /** @internal */
  countLog(change: 1 | -1): void {
    this.logs += change;
    this.countStream(change);
  }
}
