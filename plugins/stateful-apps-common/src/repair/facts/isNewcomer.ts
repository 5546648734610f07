import { isHiddenByAcl } from '../../assess/consul/isHidden';
import { ServerView } from '../../assess/consul/ServerView.part';

/**
 * Whether a server is empty. One that access control hides tells its peers all
 * the same; whoever has a log has some.
 *
 * @internal
 */
export function isEmptyServer(view: ServerView): boolean {
  const { raft, peers, raftServers } = view.probe;
  return (
    (raft ? raft.lastLogIndex === 0 : isHiddenByAcl(view)) &&
    peers?.length === 0 &&
    !raftServers?.length
  );
}
