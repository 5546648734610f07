import { AssessContext, IdentitySlot } from '../context';
import {
  isLive,
  seenSince,
  serverContainer,
  timeSince,
} from '../contextQueries';
import { THRESHOLDS } from '../thresholds';
import { advertisedHost, hostOf } from './addresses';
import { formerIdentity } from './formerServers';
import { keepsRaftData } from './keepsData';
import { leftoverData } from './leftData';
import { outlivesPod } from './outlivesPod';
import { RosterEntry } from './roster';
import { ServerView } from './serverView';

/**
 * What has become of a server.
 *
 * - `alive`: it answers, or the others reach it.
 * - `away`: it does not run now, and its data stand: it can come back as itself.
 * - `gone`: it will not come back, and its data neither.
 * - `unknown`: nobody can tell.
 *
 * @internal
 */
export type ServerStatus = 'alive' | 'away' | 'gone' | 'unknown';

/**
 * What has become of a raft server by now.
 *
 * Consul itself goes on to call a killed server alive for six to nine seconds,
 * under the address of a pod that is gone. So a server of the set counts only
 * with a pod behind it: by its own answer, or by gossip at its pod's address;
 * without one, only where gossip has had the time to notice its end.
 *
 * @internal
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
  // Of a machine outside of the set nobody knows what became of its disk.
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

/** The present pod of an identity runs it, or ran it in an earlier container. */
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
  // Since its machine started again it has another address, at which nobody knows it yet.
  if (address !== podIP) return mayRun(context, slot) ? 'unknown' : 'away';
  if (gossip.status === 'unknown') return 'unknown';
  if (gossip.status === 'alive') {
    return !isNew && isVouchedFor(context, views, slot) ? 'alive' : 'unknown';
  }
  // Its container runs on, as far as Kubernetes knows, and has its data.
  return 'away';
}

/**
 * Whether gossip is right that a server is alive that does not answer us. The
 * others say so of a killed one for some seconds more, and one that hung itself
 * says so of all others when it goes on. So the leader has to have answered
 * since or, as it may be the silent one, more than half of the servers.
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
  const told = views.filter(({ probe }) => probe.at > since);
  return (
    told.some(({ probe }) => probe.raft?.state === 'Leader') ||
    told.length > context.slots.length / 2
  );
}

/** The pod that ran it is another by now, or there is none. */
function classifyWithoutPod(
  context: AssessContext,
  views: readonly ServerView[],
  entry: RosterEntry,
  slot: IdentitySlot,
): ServerStatus {
  if (!isLive(context, 'pods')) return 'unknown';
  if (outlivesPod(context, views, entry, slot)) return 'alive';
  const { nodeId } = entry;
  const now = views.find(view => view.slot === slot)?.probe;
  // One that has joined meanwhile has taken its place.
  if (!now?.peers?.length && leftoverData(context, slot, nodeId)) return 'away';
  // Another server runs there already: this one's data are not on its disk.
  if (now?.nodeId && now.nodeId !== nodeId) return 'gone';
  if (!keepsRaftData(context, slot, nodeId, 'pod')) return 'gone';
  return mayRun(context, slot) ? 'unknown' : 'away';
}

/** It has run anew for long enough to be back, and has not said so: nobody knows. */
function mayRun(context: AssessContext, slot: IdentitySlot): boolean {
  const age = timeSince(context, serverContainer(context, slot)?.startedAt);
  return (
    age !== undefined &&
    (age > THRESHOLDS.firstAnswer || context.inputs.probingOff !== undefined)
  );
}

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
