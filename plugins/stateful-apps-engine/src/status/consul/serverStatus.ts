import { majorityOf } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import {
  isLive,
  seenSince,
  serverContainer,
  timeSince,
} from '../contextQueries';
import { advertisedHost, hostOf } from '../observed/addresses';
import { THRESHOLDS } from '../thresholds';
import { formerIdentity } from './formerServers';
import { keepsRaftData } from './keepsData';
import { leftoverData } from './leftData';
import { outlivesPod } from './outlivesPod';
import { RosterEntry } from './RosterEntry';
import { isEmpty, ServerView } from './serverView';

/**
 * The status of a server.
 *
 * - `alive`: it responds, or the other servers reach it.
 * - `away`: it is not running, but its data is intact, so it can return.
 * - `gone`: neither it nor its data will return.
 * - `unknown`: the status cannot be determined.
 */
export type ServerStatus = 'alive' | 'away' | 'gone' | 'unknown';

/**
 * The current status of a Raft server.
 *
 * Consul lists a killed server as alive for six to nine seconds, at the address
 * of its deleted pod. So a server of the StatefulSet is alive only with a pod
 * behind it: by its own response, or by gossip at the pod's address. Without a
 * pod, it is alive only if gossip has had time to detect a failure.
 */
export function classifyServer(
  context: AssessContext,
  views: readonly ServerView[],
  entry: RosterEntry,
): ServerStatus {
  const { slot } = entry;
  if (slot?.pod) return classifyWithPod(context, views, entry, slot);
  const former = formerIdentity(context, entry);
  if (former) return classifyWithoutPod(context, views, entry, former);
  const gossip = entry.gossip.status;
  if (gossip === 'alive' || gossip === 'leaving') return 'alive';
  // The disk of a host outside the StatefulSet may be intact.
  if (gossip === 'failed') return 'away';
  if (gossip === 'left') return 'gone';
  return isForgotten(views, entry) ? 'gone' : 'unknown';
}

/**
 * Whether gossip has forgotten a server, which left it long ago then. Consul
 * names a Raft peer only if gossip knows it, so a named peer that is missing
 * from the member list was filtered out by ACLs.
 */
function isForgotten(
  views: readonly ServerView[],
  { nodeId }: RosterEntry,
): boolean {
  // Without an answer for the Raft configuration, its names are from the filtered list too.
  const listing = views.filter(
    ({ probe: { members, config, errors } }) =>
      members &&
      !(
        config?.acl &&
        errors.some(it => it.endpoint.includes('raft/configuration'))
      ),
  );
  return (
    listing.length > 0 &&
    !listing.some(({ probe }) =>
      probe.raftServers?.some(
        it => it.nodeId === nodeId && it.node !== '(unknown)',
      ),
    )
  );
}

/**
 * For a server that runs in a replica's current pod, or ran in an earlier
 * container of that pod.
 */
function classifyWithPod(
  context: AssessContext,
  views: readonly ServerView[],
  { nodeId, address, gossip, words }: RosterEntry,
  slot: IdentitySlot,
): ServerStatus {
  const { phase, podIP, deletionTimestamp } = slot.pod!;
  const ifLost = (lost: 'container' | 'pod') =>
    keepsRaftData(context, slot, nodeId, lost) ? 'away' : 'gone';
  if (phase === 'Succeeded' || phase === 'Failed') return ifLost('pod');
  if (views.some(view => view.slot === slot)) return 'alive';
  const server = serverContainer(context, slot);
  if (deletionTimestamp) return ifLost('pod');
  if (server && server.state !== 'running') return ifLost('container');
  const startedAt = Date.parse(server?.startedAt ?? '');
  const isNew =
    words.size > 0 && [...words.values()].every(({ at }) => at < startedAt);
  if (isNew && ifLost('container') === 'gone') return 'gone';
  // After a node restart, the pod has a new IP that gossip does not know yet.
  if (address !== podIP) return mayRun(context, slot) ? 'unknown' : 'away';
  if (gossip.status === 'unknown') return 'unknown';
  if (gossip.status === 'alive') {
    return !isNew && isVouchedFor(context, views, slot) ? 'alive' : 'unknown';
  }
  // As far as Kubernetes knows, the container is still running and has its
  // data.
  return 'away';
}

/**
 * Whether to trust gossip that an unresponsive server is alive. Gossip lists a
 * killed server as alive for some seconds, and a server that resumes from a
 * hang lists all others as alive. So the leader must have responded since, or
 * more than half of the servers, because the leader may be the silent one.
 */
function isVouchedFor(
  context: AssessContext,
  views: readonly ServerView[],
  slot: IdentitySlot,
): boolean {
  const since = context.inputs.previous
    ? seenSince(context, ['MemberUnknown'], slot.ordinal)
    : '';
  if (since && (timeSince(context, since) ?? 0) < THRESHOLDS.gossip) {
    return false;
  }
  const responded = views.filter(({ probe }) => probe.at > since);
  return (
    responded.some(({ probe }) => probe.raft?.state === 'Leader') ||
    responded.length >= majorityOf(context.slots.length)
  );
}

/** For a server whose pod was replaced or is missing. */
function classifyWithoutPod(
  context: AssessContext,
  views: readonly ServerView[],
  entry: RosterEntry,
  slot: IdentitySlot,
): ServerStatus {
  if (!isLive(context, 'pods')) return 'unknown';
  if (outlivesPod(context, views, entry, slot)) return 'alive';
  const { nodeId } = entry;
  const view = views.find(it => it.slot === slot);
  const now = view?.probe;
  // A server that has joined in the meantime has taken its place.
  if (!now?.peers?.length && leftoverData(context, slot, nodeId)) return 'away';
  // Another server already runs there, so the disk does not have this server's
  // data.
  if (now?.nodeId && now.nodeId !== nodeId) return 'gone';
  if (view && !now?.nodeId && isEmpty(view)) return 'gone';
  if (!keepsRaftData(context, slot, nodeId, 'pod')) return 'gone';
  return mayRun(context, slot) ? 'unknown' : 'away';
}

/**
 * Whether the container has run long enough that the server may be back without
 * having responded.
 */
export function mayRun(context: AssessContext, slot: IdentitySlot): boolean {
  const age = timeSince(context, serverContainer(context, slot)?.startedAt);
  return (
    age !== undefined &&
    (age > THRESHOLDS.firstAnswer || context.inputs.probingOff !== undefined)
  );
}

/**
 * Whether another server votes in place of a lost one. Raft sends to addresses,
 * not node IDs, so an empty server at the same address follows the leader as
 * its predecessor did.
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
