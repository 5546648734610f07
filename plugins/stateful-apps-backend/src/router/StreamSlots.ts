import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { TooManyOpenError } from '../lib/errors';
import { principalKey } from '../service/principalKey';

/**
 * Streams that one principal may hold open at once. Guests are all one: this
 * has to do for a hundred of them. A stream queues nothing and costs little.
 */
const MAX_STREAMS = 256;

/** Counts the streams that each principal holds open. */
export class StreamSlots {
  readonly #taken = new Map<string, number>();

  /** Takes one; the answer gives it back. */
  take(credentials: BackstageCredentials): () => void {
    const key = principalKey(credentials);
    const taken = this.#taken.get(key) ?? 0;
    if (taken >= MAX_STREAMS) {
      throw new TooManyOpenError(
        `${MAX_STREAMS} event streams are open under your name, which is the most. Close some windows, or sign in as somebody of your own where many share one name.`,
      );
    }
    this.#taken.set(key, taken + 1);
    let given = false;
    return () => {
      if (given) return;
      given = true;
      const left = (this.#taken.get(key) ?? 1) - 1;
      if (left > 0) this.#taken.set(key, left);
      else this.#taken.delete(key);
    };
  }
}
