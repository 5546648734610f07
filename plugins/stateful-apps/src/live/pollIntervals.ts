// The polls of a healthy app's entity tab. The benchmark's viewers use them too.

export const ENTITY_APPS_POLL_MS = 10_000;

/** The history lanes reload on each change, so this poll only moves their time axis. */
export const QUIET_LANES_POLL_MS = 60_000;
