import { ANNOTATION_ACCEPTED_LOSS } from '../../../annotations';
import { wholeSeconds } from '../../../lib/format';
import { AppInputs, RaftMark, RaftRecord } from '../../../model';

/** Whether a log is ahead of another, by the rule that raft votes by: the later last term, then the longer log. @internal */
export function isAhead(
  a: Pick<RaftMark, 'lastTerm' | 'lastIndex'>,
  b: Pick<RaftMark, 'lastTerm' | 'lastIndex'>,
): boolean {
  return a.lastTerm === b.lastTerm
    ? a.lastIndex > b.lastIndex
    : a.lastTerm > b.lastTerm;
}

type LogEnd = Pick<RaftMark, 'lastTerm' | 'lastIndex'>;

/** The one whose log is furthest ahead. @internal */
export function mostUpToDate<T extends { mark: LogEnd }>(
  answers: readonly T[],
): T | undefined {
  return answers.reduce<T | undefined>(
    (best, answer) =>
      best && !isAhead(answer.mark, best.mark) ? best : answer,
    undefined,
  );
}

/**
 * Finds among some servers one that had left raft: it has the data of then.
 *
 * @returns raft's node id.
 * @internal
 */
export function findFormerServers(
  { former = [] }: Pick<RaftRecord, 'former'>,
  servers: ReadonlyArray<{ nodeId: string }>,
): string | undefined {
  return servers.find(({ nodeId }) => former.includes(nodeId))?.nodeId;
}

/**
 * Whether servers have another log than the one that is remembered. Index and
 * term of a log only grow, whoever of its servers is replaced; so where none of
 * the servers of before is left and one of the two moved back, others have
 * begun from nothing. One that had left raft has begun from less, however far
 * it has come until it is asked; but where nobody looked for a while, it may
 * have come back and got all data before the others left.
 *
 * @param servers - that say that they have a leader; others may be in raft's configuration by name alone.
 * @param end - of the log of the server that tells it.
 * @internal
 */
export function hasDivergedLog(
  before: Pick<RaftRecord, 'servers' | 'former' | 'highest' | 'isResumed'>,
  servers: ReadonlyArray<{ nodeId: string }>,
  end: Pick<RaftMark, 'lastIndex' | 'lastTerm'>,
): boolean {
  const known = new Set(before.servers.map(({ nodeId }) => nodeId));
  if (servers.some(({ nodeId }) => known.has(nodeId))) return false;
  return (
    (!before.isResumed && findFormerServers(before, servers) !== undefined) ||
    end.lastIndex < before.highest.lastIndex ||
    end.lastTerm < before.highest.lastTerm
  );
}

/** Whether somebody has said on the StatefulSet that the loss is known. @internal */
export function isLossAccepted(
  { at }: Pick<NonNullable<RaftRecord['lost']>, 'at'>,
  { statefulSet }: Pick<AppInputs, 'statefulSet'>,
): boolean {
  const accepted = statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS];
  // Whoever types the command tells no fractions.
  const lostAt = Date.parse(wholeSeconds(at));
  return accepted !== undefined && Date.parse(accepted) >= lostAt;
}
