import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { setTimeout } from 'node:timers/promises';

/** Time as waiting knows it, so that a test can step it. */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /** Rejects with the signal's reason when it is aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** The clock of the machine. */
export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: async (ms, signal) => setTimeout(ms, undefined, { signal }),
};

/** How waiting goes on and when it ends. */
export interface WaitOptions {
  clock: Clock;
  intervalMs: number;
  /** Instant at which it is given up. */
  deadline: number;
  signal?: AbortSignal;
}

/**
 * Looks again and again until something is there.
 *
 * @returns what `look` found; `undefined` if the deadline came first.
 * @throws what `look` throws, and the reason of the signal.
 */
export async function pollUntil<T>(
  look: () => Promise<T | undefined>,
  { clock, intervalMs, deadline, signal }: WaitOptions,
): Promise<T | undefined> {
  for (;;) {
    signal?.throwIfAborted();
    const found = await look();
    if (found !== undefined) return found;
    const left = deadline - clock.now();
    if (left <= 0) return undefined;
    await clock.sleep(Math.min(intervalMs, left), signal);
  }
}

/**
 * Waits until the catalog has an entity.
 *
 * @throws Error when time is up, with what usually keeps it away.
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
