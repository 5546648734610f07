import { RaftRecord } from '../../model';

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
