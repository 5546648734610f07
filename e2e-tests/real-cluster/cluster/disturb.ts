/** An injected failure that must be undone. */
interface Disturbance {
  restore: () => Promise<void>;
  /** Set while `restore` runs. */
  underWay?: Promise<void>;
}

const pending = new Set<Disturbance>();
let isRunOver = false;

/**
 * Throws once the run is over, because a failure injected then would never be
 * undone.
 */
export function assertMayDisturb(): void {
  if (isRunOver) throw new Error('The run is over: nothing is disturbed now.');
}

/** Runs `work` during a cluster-wide failure, then calls `restore`. */
export async function disturb<T>(
  work: () => Promise<T>,
  restore: () => Promise<void>,
): Promise<T> {
  assertMayDisturb();
  const disturbance: Disturbance = { restore };
  pending.add(disturbance);
  try {
    return await work();
  } finally {
    await putRight(disturbance);
  }
}

/**
 * Forbids further failures, and undoes those that an aborted run has left.
 * Returns the errors of the restores that failed.
 */
export async function putAllRight(): Promise<unknown[]> {
  isRunOver = true;
  const failures: unknown[] = [];
  for (const disturbance of pending) {
    // The signal that aborted the run may also interrupt a restore, so retry
    // it.
    await disturbance.underWay?.catch(() => {});
    await putRight(disturbance).catch(error => failures.push(error));
  }
  return failures;
}

async function putRight(disturbance: Disturbance): Promise<void> {
  if (!pending.has(disturbance)) return;
  disturbance.underWay ??= disturbance.restore().finally(() => {
    disturbance.underWay = undefined;
  });
  await disturbance.underWay;
  pending.delete(disturbance);
}
