import { say } from './say.mjs';

const REMINDER_MS = 30_000;

/**
 * Waits for promises, and regularly prints the names of the pending ones. It
 * has no time limit, because a slow host is not a failure.
 *
 * @template T
 * @param {Record<string, Promise<T>>} promises - By the name to print.
 * @param {(text: string) => void} [print]
 * @returns {Promise<T[]>} Their values. Rejects as soon as one promise does.
 */
export async function waitFor(promises, print = say) {
  const pending = new Set(Object.keys(promises));
  const reminder = setInterval(
    () => print(`still waiting for ${[...pending].join(' and ')}`),
    REMINDER_MS,
  );
  try {
    return await Promise.all(
      Object.entries(promises).map(([name, promise]) =>
        promise.finally(() => pending.delete(name)),
      ),
    );
  } finally {
    clearInterval(reminder);
  }
}
