import { RaftMark, RaftRecord } from '../../common';

/**
 * Whether log `a` is more up to date than `b`, by Raft's election rule: later
 * last term, then longer log.
 */
export function isAhead(
  a: Pick<RaftMark, 'lastTerm' | 'lastIndex'>,
  b: Pick<RaftMark, 'lastTerm' | 'lastIndex'>,
): boolean {
  return a.lastTerm === b.lastTerm
    ? a.lastIndex > b.lastIndex
    : a.lastTerm > b.lastTerm;
}

type LogEnd = Pick<RaftMark, 'lastTerm' | 'lastIndex'>;

/** The item with the most up-to-date log. */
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
 * Finds a server that had left Raft, and so has outdated data.
 *
 * @returns its node ID.
 */
export function findFormerServer(
  { former = [] }: Pick<RaftRecord, 'former'>,
  servers: ReadonlyArray<{ nodeId: string }>,
): string | undefined {
  return servers.find(({ nodeId }) => former.includes(nodeId))?.nodeId;
}

/**
 * Whether the servers have a different log from the recorded one. A log's index
 * and term only grow, whichever servers are replaced. So if no recorded server
 * remains and either number went back, the cluster started from nothing. A
 * server that had left Raft started from older data, however far it has come
 * since. The exception is a gap in observation (`isResumed`): the server may
 * have rejoined and caught up before the others left.
 *
 * @param servers - those that report a leader; others may be only listed in the
 * configuration.
 * @param end - the end of the reporting server's log.
 */
export function hasDivergedLog(
  before: Pick<RaftRecord, 'servers' | 'former' | 'highest' | 'isResumed'>,
  servers: ReadonlyArray<{ nodeId: string }>,
  end: Pick<RaftMark, 'lastIndex' | 'lastTerm'>,
): boolean {
  const known = new Set(before.servers.map(({ nodeId }) => nodeId));
  if (servers.some(({ nodeId }) => known.has(nodeId))) return false;
  return (
    (!before.isResumed && findFormerServer(before, servers) !== undefined) ||
    end.lastIndex < before.highest.lastIndex ||
    end.lastTerm < before.highest.lastTerm
  );
}

/** The earliest unresolved loss of all data, if there is one. */
export function totalLossOf(raft: RaftRecord | undefined): RaftRecord['lost'] {
  return [raft?.lost?.first, raft?.lost].find(it => it && !it.outdated);
}
