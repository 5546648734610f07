/**
 * Typical durations as ranges, in seconds. Measured on Consul 1.22 and
 * Kubernetes 1.34 with images already pulled. Other clusters have the same
 * order of events but different figures.
 */
export const TYPICAL_DURATIONS = {
  /** `consul leave`: 5 s to drain, up to 5 s until the server is out of raft. */
  leave: [10, 12],
  /** A container stops on SIGTERM, or when its grace period expires. */
  end: [1, 10],
  /**
   * An election after the leader is lost: immediate, or 23 s after a power cut.
   */
  elect: [1, 25],
  /** A pod is created and its container starts. */
  start: [2, 5],
  /** A new server is stable and becomes a voter. */
  vote: [10, 20],
  /**
   * A server that did not leave is replaced: its name stays bound to the old
   * address for 30 s.
   */
  rejoin: [40, 80],
  /**
   * A server with data is found at its new address: the first ones immediately,
   * the last after a minute or more.
   */
  return: [5, 80],
  /** Empty servers that have found each other form a cluster. */
  bootstrap: [10, 25],
  /** Autopilot removes a server that was lost. */
  cleanUp: [8, 26],
} as const satisfies Record<string, readonly [number, number]>;

/** The time after which a replaced Consul server is usually a voter again. */
export function secondsToVoteAfter(hasLeft: boolean): number {
  return TYPICAL_DURATIONS[hasLeft ? 'vote' : 'rejoin'][1] + 10;
}

/** How long before its expiry a certificate is due for renewal. @internal */
export const RENEWAL_MS = 30 * 86_400_000;

/**
 * The longest time that a server takes to leave. Consul drains for 5 s
 * (`leave_drain_time`), then waits up to 5 s to be removed from Raft. The
 * container was measured to exit 10 to 12 s after the deletion.
 */
export const LEAVE_SECONDS = 12;
