import { LogEntry, RaftSnapshot } from './LogEntry';

/** Newest term that a server knows, and whom it voted for in which one. */
export interface RaftTerm {
  current: number;
  votedIn: number;
  /** Id of a server. */
  votedFor: string;
}

/** All that outlives a server's process. */
export interface StoredRaft {
  term: RaftTerm;
  snapshot?: RaftSnapshot;
  entries: readonly LogEntry[];
}
