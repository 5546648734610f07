import { RaftServer } from './LogEntry';
import { RaftStartError } from './RaftStartError';

/**
 * Reads `peers.json`: an array of `{"id", "address", "non_voter"}`. Throws
 * {@link RaftStartError}.
 */
export function parsePeers(text: string): RaftServer[] {
  const servers: RaftServer[] = [];
  for (const entry of parseArray(text)) {
    if (typeof entry !== 'object' || entry === null) {
      refuse(`json: cannot unmarshal ${typeof entry} into a server`);
    }
    const { id, address, non_voter: nonVoter = false } = entry as any;
    if (!id) refuse('empty id in configuration');
    if (!address) refuse('empty address in configuration');
    if (servers.some(other => other.id === id)) {
      refuse(`found duplicate ID in configuration: ${id}`);
    }
    if (servers.some(other => other.address === address)) {
      refuse(`found duplicate address in configuration: ${address}`);
    }
    servers.push({ id, address, voter: !nonVoter });
  }
  if (!servers.some(({ voter }) => voter)) {
    refuse('need at least one voter in configuration');
  }
  return servers;
}

function parseArray(text: string): unknown[] {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return refuse('invalid character or unexpected end of JSON input');
  }
  return Array.isArray(value)
    ? value
    : refuse(`json: cannot unmarshal ${typeof value} into a list`);
}

function refuse(why: string): never {
  throw new RaftStartError(`recovery failed to parse peers.json: ${why}`);
}
