/**
 * How long things usually take, in seconds, from and to. Measured on Consul
 * 1.22 and Kubernetes 1.34 with images in place; elsewhere the order and the
 * causes are the same, and the figures differ.
 *
 * @internal
 */
export const TYPICAL_DURATIONS = {
  /** `consul leave`: 5 s to drain, up to 5 s until the server is out of raft. */
  leave: [10, 12],
  /** A container that ends when it is told to, or when its grace period is over. */
  end: [1, 10],
  /** A leader that is lost without handing over: at once, or 23 s after a power cut. */
  elect: [1, 25],
  /** A pod is made and its container runs. */
  start: [2, 5],
  /** A new server that is reached is stable, and so a voter. */
  vote: [10, 20],
  /** A server that was lost without leaving: its name belongs to the old address for 30 s. */
  rejoin: [40, 80],
  /** A server with its data is found at its new address: the first ones at once, the last one after a minute and more. */
  return: [5, 80],
  /** Empty servers that have found each other start anew. */
  bootstrap: [10, 25],
  /** Autopilot removes a server that was lost. */
  cleanUp: [8, 26],
} as const satisfies Record<string, readonly [number, number]>;
