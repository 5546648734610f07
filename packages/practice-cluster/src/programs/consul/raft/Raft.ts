import { RaftServer, RaftSnapshot } from './LogEntry';
import { StateCommand, StateData } from './StateData';

/** @public */
export type RaftState = 'Follower' | 'Candidate' | 'Leader' | 'Shutdown';

/** @public */
export type ConfigurationChange =
  | { kind: 'add'; server: RaftServer }
  | { kind: 'promote'; id: string }
  | { kind: 'remove'; id: string };

/** @public */
export type ApplyOutcome = 'done' | 'refused' | 'no-leader';

/**
 * One server's part in the consensus, as the rest of the server sees it. All
 * that the agent, autopilot and the HTTP API know of raft passes here, so that
 * what stands behind it can be replaced.
 *
 * @public
 */
export interface Raft {
  readonly id: string;
  readonly state: RaftState;
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly commitIndex: number;
  /** Where the entries of the log end; 0 and 0 where there is only a snapshot. */
  readonly logEnd: { index: number; term: number };
  /** Where the newest snapshot ends; 0 and 0 without one. */
  readonly snapshotEnd: { index: number; term: number };
  readonly configuration: readonly RaftServer[];
  /** What the log has made so far. */
  readonly data: StateData;
  /** Whether a leader was heard since the process started. */
  readonly hasHeardLeader: boolean;
  leader(): { id: string; address: string } | undefined;
  /** Milliseconds since the leader was heard: 0 on the leader, undefined when never. */
  lastContactMs(): number | undefined;
  /** On the leader: milliseconds since `id` answered. */
  contactMs(id: string): number | undefined;
  /** On the leader: last index that `id` has. */
  indexOf(id: string): number | undefined;
  /** The first configuration; only where there is no log. */
  bootstrap(servers: readonly RaftServer[]): void;
  /**
   * On the leader: writes an entry. `done` is told when a quorum has it and it
   * was applied, or when that will not be.
   */
  apply(command: StateCommand, done?: (outcome: ApplyOutcome) => void): void;
  /** On the leader; false where no quorum has taken it, or while one before it waits for that. */
  change(change: ConfigurationChange): boolean;
  /** Hands leadership to a voter: to `id`, or else to the one that is furthest on; false when there is none. */
  transferLeadership(id?: string): boolean;
  /** What this server has applied, with or without a leader; or why it cannot be had now. */
  snapshot(): RaftSnapshot | string;
  /** On the leader: all servers get these data in the place of their own. */
  restore(snapshot: Pick<RaftSnapshot, 'index' | 'data'>): void;
  shutdown(): void;
}
