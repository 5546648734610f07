import { hostOf } from '../consul/addresses';
import { RosterEntry } from '../consul/RosterEntry';
import { ServerView } from '../consul/ServerView.part';
import { AssessContext } from '../context/AssessContext';

const NAMELESS = '(unknown)';

/**
 * Finds who has a raft address: by the raft configurations, which also know
 * servers of before, else by the pods of now.
 *
 * @internal
 */
export function nameAt(
  { slots }: AssessContext,
  views: readonly ServerView[],
  roster: readonly RosterEntry[],
  address: string,
): string {
  const nodeId = views
    .flatMap(({ probe }) => probe.raftServers ?? [])
    .find(server => server.address === address)?.nodeId;
  const entry = roster.find(it => nodeId !== undefined && it.nodeId === nodeId);
  if (entry && entry.name !== NAMELESS) return entry.name;
  const host = hostOf(address);
  const slot = slots.find(({ pod }) => host && pod?.podIP === host);
  return slot?.name ?? address;
}
