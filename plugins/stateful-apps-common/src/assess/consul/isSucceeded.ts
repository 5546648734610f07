import { advertisedHost } from './advertisedHost';
import { hostOf } from './addresses';
import { RosterEntry } from './RosterEntry';
import { ServerView } from './ServerView.part';

/**
 * Whether another server votes in place of one that is gone. Raft sends to
 * addresses, not to node ids: one that starts anew without data, at the same
 * address, follows the leader as its predecessor did.
 *
 * @internal
 */
export function hasReplacementVoter(
  views: readonly ServerView[],
  { raft, nodeId }: RosterEntry,
): boolean {
  const host = raft && hostOf(raft.address);
  const successor = views.find(view => host && advertisedHost(view) === host);
  if (!successor?.probe.leader || successor.probe.nodeId === nodeId) {
    return false;
  }
  const leader = hostOf(successor.probe.leader);
  return views.some(
    view =>
      advertisedHost(view) === leader && view.probe.raft?.state === 'Leader',
  );
}
