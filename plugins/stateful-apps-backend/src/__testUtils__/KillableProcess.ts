const NEVER = new Promise<never>(() => {});

/**
 * Simulates a process that dies at one of its outgoing calls. Later calls have
 * no effect.
 */
export class KillableProcess {
  /** Calls so far. */
  calls = 0;
  /** Calls without an answer yet. */
  pending = 0;
  readonly #diesAt: number;

  /** @param diesAt - the first call that it does not make, counted from 1. */
  constructor(diesAt = Infinity) {
    this.#diesAt = diesAt;
  }

  get isOver(): boolean {
    return this.calls >= this.#diesAt;
  }

  /** Wraps `target` so that calls only reach it while the process lives. */
  use<T extends object>(target: T): T {
    return new Proxy(target, {
      get: (_, name) => {
        const member = Reflect.get(target, name, target);
        if (typeof member !== 'function') return member;
        return (...parameters: unknown[]) => {
          const call = () => member.apply(target, parameters);
          // A gateway's `save` returns a stream, which counts as part of the
          // call that consumes it.
          const isStream = name === 'save' && 'load' in target;
          return isStream ? call() : this.#live(call);
        };
      },
    });
  }

  async #live(call: () => Promise<unknown>): Promise<unknown> {
    this.calls += 1;
    if (this.isOver) return NEVER;
    this.pending += 1;
    const answer = call().finally(() => {
      this.pending -= 1;
    });
    const [result] = await Promise.allSettled([answer]);
    if (this.isOver) return NEVER;
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  }
}
