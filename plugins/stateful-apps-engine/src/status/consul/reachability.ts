import { ProbeError } from '../../common';
import { isAccessError } from './probeAccess';
import { countQuorum } from './quorum';
import { entriesBehind, trailingLogs } from './replication';
import { RosterEntry } from './RosterEntry';
import { isLeaderless, leaderSilence, ServerView } from './serverView';

/**
 * Judged by the address that the others have for the server, its own response,
 * or its log lag.
 */
function isCutOff(
  entry: RosterEntry,
  own: ServerView | undefined,
  leader: ServerView | undefined,
): boolean {
  if (entry.gossip.knownAt) return true;
  if (own && (isLeaderless(own) || leaderSilence(own))) return true;
  return (
    leader !== undefined &&
    entriesBehind(entry.nodeId, leader) > trailingLogs(leader)
  );
}

/**
 * Live voters that do not follow the leader, and so add no failure tolerance.
 *
 * A leader has a majority. If fewer seem to follow it, some responded before
 * the election, so the result is capped at the number that the leader can do
 * without.
 *
 * @param leader - without one, no voter counts as partitioned.
 */
export function findPartitioned(
  views: readonly ServerView[],
  alive: ReadonlyMap<RosterEntry, boolean | undefined>,
  leader: RosterEntry | undefined,
): ReadonlySet<RosterEntry> {
  if (!leader) return new Set();
  const viewOf = ({ slot }: RosterEntry) =>
    views.find(view => view.slot === slot);
  const voters = [...alive].filter(([entry]) => entry.raft?.voter);
  const { canLose } = countQuorum(
    voters.map(([, isAlive]) => isAlive),
    true,
  ).view;
  const cutOff = voters.flatMap(([entry, isAlive]) =>
    isAlive &&
    entry !== leader &&
    isCutOff(entry, viewOf(entry), viewOf(leader))
      ? [entry]
      : [],
  );
  return new Set(cutOff.slice(0, canLose ?? 0));
}

/** A request to a server that failed. */
export interface UnansweredRequests extends ServerView {
  error: ProbeError;
}

/**
 * The failed requests that prevent counting the quorum, one per server: the
 * Raft configuration for a responding server, else its first request. Access
 * errors come first, because they do not clear with time.
 *
 * @param silent - servers that were queried and did not respond at all.
 */
export function findUnanswered(
  views: readonly ServerView[],
  silent: readonly ServerView[],
): UnansweredRequests[] {
  const failed = [
    ...views.map(view => ({
      ...view,
      error: view.probe.errors.find(({ endpoint }) =>
        endpoint.includes('/raft/configuration'),
      ),
    })),
    ...silent.map(view => ({
      ...view,
      error: view.probe.errors.find(isAccessError) ?? view.probe.errors[0],
    })),
  ];
  return failed
    .flatMap(({ error, ...view }) => (error ? [{ ...view, error }] : []))
    .sort(
      (a, b) => Number(isAccessError(b.error)) - Number(isAccessError(a.error)),
    );
}
