import { RaftServer } from './LogEntry';

/** A configuration as Raft prints it in its log and statistics. */
export function describeServers(servers: readonly RaftServer[]): string {
  const texts = servers.map(
    ({ id, address, voter }) =>
      `{Suffrage:${voter ? 'Voter' : 'Nonvoter'} ID:${id} Address:${address}}`,
  );
  return `[${texts.join(' ')}]`;
}
