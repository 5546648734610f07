import { RaftMark, RaftRecord } from '../../../model';
import { findFormerServers } from '../../history/formerAmong';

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
