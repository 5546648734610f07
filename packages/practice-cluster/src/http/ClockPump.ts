const INTERVAL_MS = 25;

/**
 * The most cluster time to catch up at once after the host slept, so that
 * requests are still served in between.
 */
const SLICE_MS = 60_000;

/**
 * Makes the cluster's clock follow the host's wall clock, `speed` times as
 * fast. Clients compare cluster timestamps with the wall clock, which keeps
 * running while the host sleeps.
 */
export class ClockPump {
  private last = Date.now();
  private readonly timer: NodeJS.Timeout;

  static start(clock: { advance(ms: number): void }, speed: number): ClockPump {
    return new ClockPump(clock, speed);
  }

  private constructor(
    private readonly clock: { advance(ms: number): void },
    private readonly speed: number,
  ) {
    this.timer = setInterval(() => this.catchUp(), INTERVAL_MS);
  }

  /**
   * Advances the clock to now, or by one slice, so that a request sees the
   * current state.
   */
  catchUp(): void {
    const now = Date.now();
    // If the host's clock is set back, the cluster's clock continues from
    // there.
    this.last = Math.min(this.last, now);
    const elapsed = Math.floor((now - this.last) * this.speed);
    if (elapsed < 1) return;
    const slice = Math.min(elapsed, SLICE_MS);
    this.last += slice / this.speed;
    this.clock.advance(slice);
  }

  stop(): void {
    clearInterval(this.timer);
  }
}
