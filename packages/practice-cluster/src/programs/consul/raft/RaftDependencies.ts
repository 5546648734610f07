import { ScopedClock } from '../../../clock/ScopedClock';
import { Random } from '../../../types';
import { AgentLog } from '../AgentLog';
import { RaftServer } from './LogEntry';
import { RaftFiles } from './RaftFiles';
import { RaftPeer } from './RaftPeer';

/** Another server's raft, or why it is not to be had. @public */
export interface Reached {
  peer?: RaftPeer;
  error?: string;
  /** Nothing answers, not even a refusal: the error comes late. */
  silent?: boolean;
}

/** What a raft server needs of the agent around it. @public */
export interface RaftDependencies {
  id: string;
  /** `ip:8300`. */
  address: string;
  clock: ScopedClock;
  random: Random;
  log: AgentLog;
  files: RaftFiles;
  reach(server: RaftServer): Reached;
  onLeadership(gained: boolean): void;
  onNewLeader(leader: { id: string; address: string }): void;
}
