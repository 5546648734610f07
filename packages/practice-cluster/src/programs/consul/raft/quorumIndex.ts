import { RaftServer } from './LogEntry';
import { quorumOf } from './quorumOf';

/** The last index that a quorum of the voters has. */
export function quorumIndex(
  configuration: readonly RaftServer[],
  /** Last index that a server is known to have. */
  matchOf: (id: string) => number,
): number {
  const matches = configuration
    .filter(({ voter }) => voter)
    .map(({ id }) => matchOf(id))
    .sort((one, other) => other - one);
  return matches[quorumOf(configuration) - 1] ?? 0;
}
