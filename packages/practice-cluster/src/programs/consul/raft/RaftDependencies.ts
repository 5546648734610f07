import { ScopedClock } from '../../../clock/ScopedClock';
import { Random } from '../../../types';
import { AgentLog } from '../AgentLog';
import { RaftServer } from './LogEntry';
import { RaftFiles } from './RaftFiles';
import { RaftPeer } from './RaftPeer';

/** Another server's Raft, or why it is unreachable. */
export interface Reached {
  peer?: RaftPeer;
  error?: string;
  /** The peer does not even refuse the connection, so the error is delayed. */
  silent?: boolean;
}

/** What a Raft server needs of the agent around it. */
export interface RaftDependencies {
  id: string;
  /** `ip:8300`. */
  address: string;
  clock: ScopedClock;
  random: Random;
  log: AgentLog;
  files: RaftFiles;
  /**
   * Without pre-vote, a server that is cut off keeps raising its term, and
   * deposes the leader when it returns.
   */
  preVoteDisabled?: boolean;
  reach(server: RaftServer): Reached;
  onLeadership(gained: boolean): void;
  onNewLeader(leader: { id: string; address: string }): void;
}
