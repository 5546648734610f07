import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { setTimeout } from 'node:timers/promises';

/** An injectable clock, so that tests can step time. */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /** Rejects with the signal's reason when it is aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** The real clock. */
export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: async (ms, signal) => setTimeout(ms, undefined, { signal }),
};

/** The polling interval, and when to stop. */
export interface WaitOptions {
  clock: Clock;
  intervalMs: number;
  /** When to give up, in milliseconds since the epoch. */
  deadline: number;
  signal?: AbortSignal;
}

/**
 * Polls until `poll` returns a value.
 *
 * @returns that value, or `undefined` at the deadline.
 * @throws what `poll` throws, or the signal's reason.
 */
export async function pollUntil<T>(
  poll: () => Promise<T | undefined>,
  { clock, intervalMs, deadline, signal }: WaitOptions,
): Promise<T | undefined> {
  for (;;) {
    signal?.throwIfAborted();
    const found = await poll();
    if (found !== undefined) return found;
    const left = deadline - clock.now();
    if (left <= 0) return undefined;
    await clock.sleep(Math.min(intervalMs, left), signal);
  }
}

/**
 * Waits until the catalog has an entity.
 *
 * @throws Error on timeout, with the usual fixes.
 */
export async function waitForEntity(
  entityRef: string,
  options: WaitOptions & {
    catalog: CatalogService;
    credentials: BackstageCredentials;
  },
): Promise<void> {
  const { catalog, credentials } = options;
  const entity = await pollUntil(
    () => catalog.getEntityByRef(entityRef, { credentials }),
    options,
  );
  if (entity) return;
  throw new Error(
    `The catalog does not have ${entityRef}. Register its catalog-info.yaml, or configure catalog.providers.statefulApps so that the catalog reads it from the StatefulSet.`,
  );
}
