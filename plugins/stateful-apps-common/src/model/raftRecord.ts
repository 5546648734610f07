/** The end of one server's Raft log, and when it was observed. @public */
export interface RaftMark {
  /** Term of the last entry. Logs are compared by this term, then by index. */
  lastTerm: number;
  lastIndex: number;
  /** The last entry that it knew to be committed. */
  commitIndex?: number;
  /** Raft node ID of the server. */
  nodeId: string;
  /** The ordinal of the pod that ran it. */
  ordinal: number;
  /** ISO 8601. */
  at: string;
}

/** A Raft peer, as last reported by a server that had a leader. */
export interface RecordedServer {
  nodeId: string;
  node: string;
  /** `ip:port` of the Raft transport. */
  address: string;
  voter: boolean;
}

/**
 * The Raft state of an app that is remembered after its servers are gone. Plain
 * data, so it can be stored as JSON.
 */
export interface RaftRecord {
  /** The most up-to-date log ever observed. */
  highest: RaftMark;
  servers: readonly RecordedServer[];
  /** Node IDs of former Raft peers, newest first. Absent in older records. */
  former?: readonly string[];
  /**
   * Set from when the record is loaded until a server with a leader is
   * observed. Servers may have left and returned in between.
   */
  isResumed?: boolean;
  /**
   * When every server with the data was seen to be lost, ISO 8601. Set until
   * one of them returns, or other servers have a leader.
   */
  allLostAt?: string;
  /** When Consul's cluster ID last showed that a snapshot was restored, ISO 8601. */
  restoredAt?: string;
  /** When such a restore last ended a loss, ISO 8601. */
  recoveredAt?: string;
  /** When a backup of the emptied cluster was last restored, ISO 8601. */
  emptiedAt?: string;
  /** The ID of the data. During a loss, that of the lost data. Absent if Consul has shown none. */
  clusterId?: {
    id: string;
    /** The servers that showed it, each with its container and its place on a PVC. */
    holders: ReadonlyArray<{
      nodeId: string;
      process: string;
      data?: { claimUid: string; path: string };
    }>;
    /** The other ID that new servers last showed. It proves that no configuration pins the ID. */
    replacedBy?: string;
  };
  /**
   * Set if no previous server is a Raft peer any more, and other servers
   * started with no data or older data. `highest` and `servers` then describe
   * those servers.
   */
  lost?: RecordedLoss & {
    /**
     * The end of the lost log. After two consecutive losses, that of the larger
     * loss.
     */
    highest: RaftMark;
    /**
     * Node ID of a former peer whose outdated data the new cluster started
     * from. Absent if the cluster started empty.
     */
    outdated?: string;
    /** After consecutive losses, the first one that is unresolved. */
    first?: RecordedLoss & { highest: RaftMark; outdated?: string };
  };
}

/** A loss that an operator can accept with `stateful-apps.io/accepted-loss`. @public */
export interface RecordedLoss {
  /** When it happened or was first observed, ISO 8601. */
  at: string;
  /** The annotation's value from before the loss, if that was dated after it. */
  earlierAcceptance?: string;
}
