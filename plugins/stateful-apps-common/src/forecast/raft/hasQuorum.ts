import { RaftState } from './Raft';
import { quorumOf } from './quorumOf';

/** Whether there would be a leader, who takes writes, and servers in and out; `false` where nobody can tell. @internal */
export function hasQuorum(raft: RaftState): boolean {
  const { aliveVoters, needed } = quorumOf(raft).view;
  return raft.led === true && aliveVoters >= needed;
}
