import { wholeSeconds } from '../../wholeSeconds';
import { IdentityCase } from '../../checks/identity/IdentityCheck';

/**
 * Whether the others hold on to the identity's last server though it was given
 * the time to leave, or did so when its new pod was first seen: they go on to
 * hold its name when the leader has removed it, and it is called left.
 *
 * @internal
 */
export function isMissed({
  context,
  slot,
  consul,
  view,
}: IdentityCase): boolean {
  const { previous, history } = context.inputs;
  const { replaced } = view;
  const last = history.find(({ to }) => to.podUid === slot.pod?.uid)?.from;
  // One that was deleted by force was not given the time to leave.
  if (!previous || !replaced || !last?.wasTerminating) return false;
  const { reason: before, since = '' } = previous.verdict;
  if (before === 'LeaveCutShort' && wholeSeconds(replaced.at) >= since) {
    return true;
  }
  const server = consul?.others.find(
    ({ nodeId }) => nodeId !== undefined && nodeId === last.nodeId,
  );
  if (!server) return false;
  // With a claim its id comes back: whoever is alive under it may be the new one.
  return last.hasClaims || Object.keys(last.claimUids).length > 0
    ? server.gossip === 'failed'
    : server.gossip !== 'left';
}
