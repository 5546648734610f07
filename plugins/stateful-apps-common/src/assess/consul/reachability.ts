import { ProbeError } from '../../model';
import { isAccessError } from '../probeAccess';
import { countQuorum } from './quorum';
import { entriesBehind, trailingLogs } from './replication';
import { RosterEntry } from './roster';
import { isLeaderless, leaderSilence, ServerView } from './serverView';

/** By its own word, by the address at which the others look for it, or by what it lacks. */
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
 * Voters that are alive and do not follow the leader that there is: they cannot
 * take the place of one that is lost.
 *
 * A leader has a majority behind it. Where fewer seem to follow, some of them
 * spoke before it was elected, and no more are cut off than it can do without.
 *
 * @param leader - left out where there is none: nobody is cut off from it then.
 * @internal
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

/** What a server was asked and has not answered. @internal */
export interface UnansweredRequests extends ServerView {
  error: ProbeError;
}

/**
 * What is missing to count the quorum by, once for each server: of those that
 * answer the raft configuration, of the others what they were asked first. What
 * somebody keeps from us goes before what did not come: it does not pass.
 *
 * @param silent - servers that were asked and answered nothing.
 * @internal
 */
export function findUnanswered(
  views: readonly ServerView[],
  silent: readonly ServerView[],
): UnansweredRequests[] {
  const asked = [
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
  return asked
    .flatMap(({ error, ...view }) => (error ? [{ ...view, error }] : []))
    .sort(
      (a, b) => Number(isAccessError(b.error)) - Number(isAccessError(a.error)),
    );
}
