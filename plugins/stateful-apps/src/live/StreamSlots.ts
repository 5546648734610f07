/** The streams that one page may hold open at once. */
export class StreamSlots {
  #free: number;

  constructor(most: number) {
    this.#free = most;
  }

  /** Takes one; the answer gives it back. There is none while all are taken. */
  take(): (() => void) | undefined {
    if (this.#free === 0) return undefined;
    this.#free -= 1;
    return () => {
      this.#free += 1;
    };
  }
}
