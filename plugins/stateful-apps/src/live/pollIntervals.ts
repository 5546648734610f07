// The polls of a healthy app's entity tab. The benchmark's viewers use them too.

/** The app's stream reports its status and its deletion, so this poll only finds a second app. */
export const SINGLE_APP_POLL_MS = 20_000;

/** The history lanes reload on each change, so this poll only moves their time axis. */
export const QUIET_LANES_POLL_MS = 60_000;
