import { setTimeout as sleep } from 'node:timers/promises';

/** Retries until `attempt` succeeds. Throws its last error after the timeout. */
export async function untilReady<T>(
  timeoutMs: number,
  attempt: () => Promise<T>,
  intervalMs = 100,
): Promise<T> {
  const end = performance.now() + timeoutMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (performance.now() > end) throw error;
    }
    await sleep(intervalMs);
  }
}
