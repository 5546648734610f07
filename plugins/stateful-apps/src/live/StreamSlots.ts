/** The streams that one page may hold open at once. */
export class StreamSlots {
  #free: number;

  constructor(max: number) {
    this.#free = max;
  }

  /**
   * Takes a slot and returns its release function, or `undefined` if all slots
   * are taken.
   */
  take(): (() => void) | undefined {
    if (this.#free === 0) return undefined;
    this.#free -= 1;
    return () => {
      this.#free += 1;
    };
  }
}
