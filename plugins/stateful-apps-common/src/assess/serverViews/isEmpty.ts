import { ServerView } from '../consul/ServerView.part';

/** Whether a server says that it has no data: no servers in raft, and no log. @internal */
export function isEmpty({ probe }: ServerView): boolean {
  return (
    !probe.raftServers?.length &&
    probe.peers?.length === 0 &&
    !probe.raft?.lastLogIndex
  );
}
