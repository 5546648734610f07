import { Outage, OutageClock } from '../../common';
import { CAUSES } from '../causes/CAUSES';
import { findCause } from '../causes/findCause';
import { AssessContext } from '../context';
import { serverContainer, timeSince } from '../contextQueries';
import { THRESHOLDS } from '../thresholds';
import { ConsulFinding } from './assessConsul';
import { isLeaderless } from './serverView';

/** A leader commits an entry within milliseconds. */
const STALL_MS = 5_000;

/** An outage that can no longer be observed is dropped after this time. */
const UNOBSERVED_MS = 60_000;

function between(from: string, to: string): number {
  return Date.parse(to) - Date.parse(from);
}

/**
 * How long enough voters to elect a leader have been running on responsive
 * nodes.
 */
export function quorumFor(
  context: AssessContext,
  { voters, quorum }: ConsulFinding,
): number {
  const ages = [...voters]
    .filter(([, isAlive]) => isAlive)
    .map(([{ slot }]) => {
      const node = slot && context.nodes.get(slot.pod?.nodeName ?? '');
      return Math.min(
        timeSince(context, node?.readySince) ?? Infinity,
        timeSince(context, slot && serverContainer(context, slot)?.startedAt) ??
          Infinity,
      );
    })
    .sort((a, b) => b - a);
  return ages[(quorum.needed ?? 1) - 1] ?? 0;
}

interface ObservedLeader {
  leader: NonNullable<OutageClock['leader']>;
  isNew: boolean;
  /** When it last responded. */
  at: string;
  /** Whether it has failed to commit an entry, or to write its term's first one. */
  isStalled: boolean;
}

/**
 * A leader whose followers cannot write keeps its role, because heartbeats
 * still succeed. Only its commit index shows that writes fail.
 */
function observeLeader(
  { inputs }: AssessContext,
  { leader: { entry }, views }: ConsulFinding,
): ObservedLeader | undefined {
  if (!entry) return undefined;
  const { raft, at = inputs.now } =
    views.find(({ slot }) => slot === entry.slot)?.probe ?? {};
  const { term, lastLogTerm, lastLogIndex = 0, commitIndex } = raft ?? {};
  const { name } = entry;
  const last = inputs.outageClock?.leader;
  const same =
    last?.name === name && (last.term ?? term) === (term ?? last.term)
      ? last
      : undefined;
  const committed = commitIndex ?? Infinity;
  const pending = [same?.pending, { index: lastLogIndex, at }].find(
    it => it && it.index > committed,
  );
  return {
    leader: {
      name,
      term: term ?? same?.term,
      since: same?.since ?? at,
      pending,
    },
    isNew: !same,
    at,
    isStalled:
      (pending !== undefined && between(pending.at, at) >= STALL_MS) ||
      (inputs.outageClock?.outage !== undefined &&
        (lastLogTerm ?? Infinity) < (term ?? 0)),
  };
}

function hasKnownCause(context: AssessContext): boolean {
  return context.slots.some(slot => {
    const cause = findCause(context, slot);
    return cause && !CAUSES[cause.code].blocksProbes;
  });
}

/** The outage after another failure was observed. */
function extend(
  context: AssessContext,
  consul: ConsulFinding,
  before: Outage,
  hasLeaderFailed: boolean,
): Outage {
  const { now } = context.inputs;
  if (consul.quorumLost) return { ...before, lastFailedAt: now };
  // Unobserved time is not evidence, so a long gap counts only in part.
  const gapMs = Math.min(
    between(before.lastFailedAt, now),
    THRESHOLDS.recovered,
  );
  const outage: Outage = {
    ...before,
    lastFailedAt: now,
    failedMs: before.failedMs + Math.max(gapMs, 0),
    ...(hasLeaderFailed && { hasLeaderFailed }),
  };
  // Servers that restart one after another cause several ordinary elections.
  const isOverdue =
    (outage.hasLeaderFailed &&
      Math.min(outage.failedMs, quorumFor(context, consul)) >
        THRESHOLDS.noLeader) ||
    (outage.failedMs >= THRESHOLDS.explained && hasKnownCause(context));
  return isOverdue ? { ...outage, isOverdue } : outage;
}

/**
 * Advances an app's outage clock. A short-lived leader does not reset it: only
 * a leader that has committed its log for a while does.
 */
export function nextOutageClock(
  context: AssessContext,
  consul: ConsulFinding,
): OutageClock {
  const { now, outageClock: { outage, leader: last } = {} } = context.inputs;
  const seen = observeLeader(context, consul);
  const leader = seen?.leader ?? last;
  const isElecting =
    !seen &&
    consul.quorum.canLose !== undefined &&
    consul.views.some(isLeaderless);
  // The leader at the start of the outage is not one that failed during it.
  const hadNewLeader =
    outage !== undefined &&
    last !== undefined &&
    between(outage.since, last.since) > 0;
  const isReplaced = hadNewLeader && seen?.isNew;
  if (consul.quorumLost || isElecting || isReplaced || seen?.isStalled) {
    const since = (seen?.isStalled && seen.leader.pending?.at) || now;
    const before = outage ?? { since, lastFailedAt: since, failedMs: 0 };
    const hasLeaderFailed = hadNewLeader || seen?.isStalled === true;
    return { leader, outage: extend(context, consul, before, hasLeaderFailed) };
  }
  if (!outage) return { leader };
  const isOver =
    (seen && between(outage.lastFailedAt, seen.at) >= THRESHOLDS.recovered) ||
    between(outage.lastFailedAt, now) > UNOBSERVED_MS;
  return isOver ? { leader } : { leader, outage };
}
