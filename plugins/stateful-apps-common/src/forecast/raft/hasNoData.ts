import { RaftState } from './Raft';

/** Whether no server with data is left, and none returns: empty ones then start anew. @internal */
export function hasNoData({ servers }: RaftState): boolean {
  return !servers.some(
    ({ voter, alive, votesAt }) =>
      voter && (alive !== false || votesAt !== undefined),
  );
}
