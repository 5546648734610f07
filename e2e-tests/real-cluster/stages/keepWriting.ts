import { setTimeout as sleep } from 'node:timers/promises';

/** A lost quorum takes longer than this to recover, if it ever does. */
const LONGEST_MS = 30_000;

/** Writes continuously until stopped. */
export function keepWriting(write: () => Promise<unknown>) {
  let stopped = false;
  let writes = 0;
  let longestMs = 0;
  let failure = '';
  const running = (async () => {
    let last = performance.now();
    while (!stopped) {
      try {
        await write();
        writes += 1;
        longestMs = Math.max(longestMs, performance.now() - last);
        last = performance.now();
      } catch (error) {
        failure = (error as Error).message;
      }
      await sleep(200);
    }
    longestMs = Math.max(longestMs, performance.now() - last);
  })();
  return {
    async stop(): Promise<void> {
      stopped = true;
      await running;
    },
    /** @throws if no write succeeded for too long. */
    summary(): string {
      const pause = `${(longestMs / 1000).toFixed(1)} s`;
      if (longestMs > LONGEST_MS) {
        throw new Error(`Nothing was written for ${pause}. ${failure}`);
      }
      return `${writes} writes meanwhile, at most ${pause} apart`;
    },
  };
}
