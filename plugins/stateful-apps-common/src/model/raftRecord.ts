/** How far the log of one server reached, and when that was seen. @public */
export interface RaftMark {
  /** Term of the last entry; of two logs the one with the later term is ahead, then the longer one. */
  lastTerm: number;
  lastIndex: number;
  /** The last entry that it knew to be committed. */
  commitIndex?: number;
  /** Raft's node id of the server. */
  nodeId: string;
  /** The identity whose pod ran it. */
  ordinal: number;
  /** ISO 8601. */
  at: string;
}

/** A server of the raft configuration as it was last told by one that had a leader. @public */
export interface RecordedServer {
  nodeId: string;
  node: string;
  /** `ip:port` of the raft transport. */
  address: string;
  voter: boolean;
}

/**
 * What is remembered of an app's raft beyond the life of its servers. Plain
 * data, so that it can be stored as JSON.
 *
 * @public
 */
export interface RaftRecord {
  /** The log that was furthest ahead of all ever seen. */
  highest: RaftMark;
  servers: readonly RecordedServer[];
  /** Raft's node ids of servers that were in raft and are no more, the latest first; an old record may lack them. */
  former?: readonly string[];
  /** Set after it was loaded, until a server with a leader is seen: servers may have left and come back meanwhile. */
  isResumed?: boolean;
  /** When a snapshot was last seen to be restored after a data loss, ISO 8601. */
  restoredAt?: string;
  /**
   * Set where none of the servers of before has a part in raft any more and
   * others have begun from nothing, or from less; `highest` and `servers` are
   * those of the others then.
   */
  lost?: {
    /** When the others were first seen to lead, ISO 8601. */
    at: string;
    /** How far the lost log had come; of two losses in a row that of the one that cost more. */
    highest: RaftMark;
    /** Raft's node id of one of the others that had left raft before: they have gone on from the data that it had then. Left out where they began from nothing. */
    outdated?: string;
  };
}
