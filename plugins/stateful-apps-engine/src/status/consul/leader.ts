import { AssessContext } from '../context';
import { hostOf } from '../observed/addresses';
import { formerIdentity } from './formerServers';
import { FAILURE_DETECTION_MS, lastEndOf } from './outlivesPod';
import { RosterEntry } from './RosterEntry';
import { ServerView } from './serverView';

/** The leader, as far as the servers agree. */
export interface LeaderFinding {
  /** The leader, if there is exactly one and it is alive. */
  entry?: RosterEntry;
  /** Servers that report being the leader. */
  claimants: ServerView[];
  /**
   * The leader addresses that servers report, `''` for none. More than one
   * means that they disagree.
   */
  named: Map<string, number[]>;
}

/** A deposed leader finds out within this time. */
const MOMENT_MS = 2_000;

function hasAddress(entry: RosterEntry, leader: string): boolean {
  if (entry.raft?.address === leader) return true;
  const host = hostOf(leader);
  return host !== undefined && entry.slot?.pod?.podIP === host;
}

/**
 * Whether a leadership claim is outdated: the same cluster has a leader in a
 * later term, whose response is not older.
 */
function isOvertaken(claim: ServerView, other: ServerView): boolean {
  const [before, after] = [claim.probe, other.probe];
  return (
    (after.raft?.term ?? 0) > (before.raft?.term ?? 0) &&
    Date.parse(after.at) > Date.parse(before.at) - MOMENT_MS &&
    (after.raftServers?.some(({ nodeId }) => nodeId === before.nodeId) ?? false)
  );
}

/**
 * Finds the leader: the only server that reports being it. If no server reports
 * its Raft state, the one that most servers name, provided that it is alive.
 */
export function findLeader(
  views: readonly ServerView[],
  roster: readonly RosterEntry[],
  alive: ReadonlyMap<RosterEntry, boolean | undefined>,
): LeaderFinding {
  const named = new Map<string, number[]>();
  for (const { slot, probe } of views) {
    if (probe.leader === undefined) continue;
    named.set(probe.leader, [...(named.get(probe.leader) ?? []), slot.ordinal]);
  }
  const claims = views.filter(({ probe }) => probe.raft?.state === 'Leader');
  const claimants = claims.filter(
    claim => !claims.some(other => isOvertaken(claim, other)),
  );
  if (claimants.length > 1) return { claimants, named };
  if (claimants.length === 1) {
    const [{ slot }] = claimants;
    const entry = roster.find(item => item.slot === slot);
    return { entry, claimants, named };
  }
  let address = '';
  for (const [candidate, ordinals] of named) {
    if (!candidate) continue;
    if (ordinals.length > (named.get(address)?.length ?? 0) || !address) {
      address = candidate;
    }
  }
  const entry = address
    ? roster.find(item => hasAddress(item, address))
    : undefined;
  const deniesIt = views.some(
    view => view.slot === entry?.slot && view.probe.raft !== undefined,
  );
  return entry && alive.get(entry) && !deniesIt
    ? { entry, claimants, named }
    : { claimants, named };
}

/**
 * Whether a server was still the leader well after all of these voters were
 * lost. A Raft leader without a majority steps down within seconds, so some of
 * the voters do respond to it, whatever their pods and gossip suggest.
 */
export function keptLeadershipWithout(
  context: AssessContext,
  leader: ServerView | undefined,
  lost: readonly RosterEntry[],
): boolean {
  if (leader?.probe.raft?.state !== 'Leader') return false;
  const at = Date.parse(leader.probe.at);
  return lost.every(entry => {
    // Gossip takes longer to declare a failure than a leader takes to step down.
    if (entry.words.get(leader.slot.ordinal)?.status === 'failed') return true;
    const slot = entry.slot ? undefined : formerIdentity(context, entry);
    const endedAt = slot && lastEndOf(context, slot);
    return Boolean(endedAt && at - Date.parse(endedAt) > FAILURE_DETECTION_MS);
  });
}
