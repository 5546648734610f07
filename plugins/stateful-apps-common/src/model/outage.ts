/** A period in which a Consul cluster has not committed writes reliably. */
export interface Outage {
  /** ISO 8601, like all timestamps here. */
  since: string;
  lastFailedAt: string;
  /** How long it has lasted while enough voters were running. */
  failedMs: number;
  /** Whether a leader was lost again, or could not commit. */
  hasLeaderFailed?: true;
  /** Whether it requires an operator. This stays set until the outage ends. */
  isOverdue?: true;
}

/**
 * What one assessment of an app passes to the next, so that an outage
 * is timed as a whole while its symptoms change.
 */
export interface OutageClock {
  /** For any app with a leader or votes. Empty without an outage. Times are milliseconds since the epoch. */
  downtime?: {
    since?: number;
    /** When the app was last seen to be down. */
    seenAt?: number;
    /** Since when it serves again. */
    backAt?: number;
    /** Whether it has returned and failed again. */
    hasRelapsed?: boolean;
    /** Whether only several failed replicas suggest it. */
    isUncertain?: boolean;
  };
  /** Only for Consul, like `leader`. */
  outage?: Outage;
  /** The last observed leader. */
  leader?: {
    name: string;
    /** Absent until it has reported its term. */
    term?: number;
    since: string;
    /** A log entry that it had not committed yet, and when that was observed. */
    pending?: { index: number; at: string };
  };
}
