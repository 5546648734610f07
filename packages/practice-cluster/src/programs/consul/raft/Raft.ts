import { RaftServer, RaftSnapshot } from './LogEntry';
import { StateCommand, StateData } from './StateData';

export type RaftState = 'Follower' | 'Candidate' | 'Leader' | 'Shutdown';

export type ConfigurationChange =
  | { kind: 'add'; server: RaftServer }
  | { kind: 'promote'; id: string }
  | { kind: 'remove'; id: string };

export type ApplyOutcome = 'done' | 'refused' | 'no-leader';

/**
 * One server's Raft interface. The agent, autopilot and the HTTP API use Raft
 * only through it, so the implementation can be replaced.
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
  /** The state after the entries applied so far. */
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
   * On the leader: appends an entry. Calls `done` once it is committed and
   * applied, or has failed.
   */
  apply(command: StateCommand, done?: (outcome: ApplyOutcome) => void): void;
  /**
   * Leader only. Returns false if the change is not committed, or an earlier
   * change is still pending.
   */
  change(change: ConfigurationChange): boolean;
  /**
   * Transfers leadership to `id`, or to the most up-to-date voter. Returns
   * false if there is none.
   */
  transferLeadership(id?: string): boolean;
  /**
   * A snapshot of the applied state, or an error message. Works without a
   * leader.
   */
  snapshot(): RaftSnapshot | string;
  /** On the leader: replaces the data on all servers. */
  restore(snapshot: Pick<RaftSnapshot, 'index' | 'data'>): void;
  shutdown(): void;
}
