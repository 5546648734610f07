/** One line of `consul members -detailed`. */
export interface MemberLine {
  name: string;
  ip: string;
  /** The status that each queried server reports. */
  statuses: string[];
  /** Which of them see it alive. */
  aliveTo: string[];
  role: 'server' | 'client';
  nodeId?: string;
  build?: string;
}

/** One line of `consul operator raft list-peers`. */
export interface PeerLine {
  name: string;
  nodeId: string;
  ip: string;
  state: string;
  voter: boolean;
  index?: number;
}

/** What Consul's CLI reports. */
export interface ConsulTruth {
  /** The servers that have answered, by pod. */
  asked: string[];
  members: MemberLine[];
  peers: PeerLine[];
  /** Term of the newest entry of each server's log, by pod. */
  lastTerms: Map<string, number>;
  /**
   * Milliseconds since each server last heard its leader, by pod; 0 for the
   * leader.
   */
  lastContacts: Map<string, number>;
}

/** Reads the table of `consul members -detailed` that one server prints. */
export function parseMembers(output: string, server: string): MemberLine[] {
  return tableLines(output).map(line => {
    const [name, address, status, tagText] = line;
    const tags = new Map(
      (tagText ?? '').split(',').map(tag => {
        const [key, ...value] = tag.split('=');
        return [key, value.join('=')];
      }),
    );
    return {
      name,
      ip: hostOf(address),
      statuses: [status],
      aliveTo: status === 'alive' ? [server] : [],
      role: tags.get('role') === 'consul' ? 'server' : 'client',
      nodeId: tags.get('id'),
      build: tags.get('build')?.replace(/:.*$/, ''),
    };
  });
}

/** Reads the table of `consul operator raft list-peers`. */
export function parsePeers(output: string): PeerLine[] {
  return tableLines(output).map(
    ([name, nodeId, address, state, voter, , index]) => ({
      name,
      nodeId,
      ip: hostOf(address),
      state,
      voter: voter === 'true',
      index: index === undefined ? undefined : Number(index),
    }),
  );
}

/** Reads `last_log_term` of what `consul info` prints. */
export function parseLastTerm(output: string): number | undefined {
  const term = output.match(/^\s*last_log_term = (\d+)$/m)?.[1];
  return term === undefined ? undefined : Number(term);
}

const MILLISECONDS: Record<string, number> = { µs: 0.001, ms: 1, s: 1000 };

/**
 * Reads `last_contact` of what `consul info` prints; `never` yields undefined.
 */
export function parseLastContact(output: string): number | undefined {
  const [, figure, unit] =
    output.match(/^\s*last_contact = ([\d.]+)(µs|ms|s)?$/m) ?? [];
  return figure === undefined
    ? undefined
    : Number(figure) * (MILLISECONDS[unit] ?? 1);
}

/**
 * Columns are separated by at least two spaces, or by one where a value fills
 * its column.
 */
function tableLines(output: string): string[][] {
  return output
    .split('\n')
    .slice(1)
    .filter(line => line.trim() !== '')
    .map(line => line.trim().split(/\s+/));
}

function hostOf(address: string): string {
  return address.replace(/:\d+$/, '');
}
