import { LogEntry, RaftSnapshot } from './LogEntry';

/** Log position of a server that asks for votes. */
export interface VoteRequest {
  candidate: string;
  /** `ip:8300`. */
  address: string;
  term: number;
  lastIndex: number;
  lastTerm: number;
  /** A pre-vote, which only asks whether the vote would be granted. */
  pre: boolean;
  /** The leader itself asked the candidate to take over. */
  transfer: boolean;
}

export interface VoteAnswer {
  granted: boolean;
  /** The voter's term. */
  term: number;
}

/** The server that asserts it is the leader. */
export interface LeaderClaim {
  leader: string;
  /** `ip:8300`. */
  address: string;
  term: number;
}

/** Entries to append. Without entries it is a heartbeat. */
export interface AppendRequest extends LeaderClaim {
  /** The entry before the first one sent. */
  previousIndex: number;
  previousTerm: number;
  entries: readonly LogEntry[];
  commitIndex: number;
}

export interface AppendAnswer {
  accepted: boolean;
  term: number;
  lastIndex: number;
}

/**
 * The Raft RPCs on port 8300. A server that has shut down returns undefined.
 */
export interface RaftPeer {
  readonly id: string;
  requestVote(request: VoteRequest): VoteAnswer | undefined;
  append(request: AppendRequest): AppendAnswer | undefined;
  install(claim: LeaderClaim, snapshot: RaftSnapshot): AppendAnswer | undefined;
  timeoutNow(): void;
}
