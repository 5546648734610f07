import { ClusterTool } from './ClusterTool';

/** Consul's Raft port. */
const PORT = 8300;
/** A separate nftables table leaves kube-proxy's rules intact. */
const TABLE = 'inet raft-closed';

const OPEN = [`add table ${TABLE}`, `delete table ${TABLE}`];
const CLOSED = [
  ...OPEN,
  `add table ${TABLE}`,
  // Pod traffic to and from other nodes passes the forward hook.
  `add chain ${TABLE} forward { type filter hook forward priority filter; }`,
  `add rule ${TABLE} forward tcp dport ${PORT} drop`,
  `add rule ${TABLE} forward tcp sport ${PORT} drop`,
];

/**
 * Silently drops Raft traffic, in both directions, between a node's pods and
 * other nodes, or allows it again. Opening an open port changes nothing.
 */
export async function setRaftPort(
  tool: ClusterTool,
  node: string,
  state: 'open' | 'closed',
): Promise<void> {
  const commands = state === 'open' ? OPEN : CLOSED;
  await tool.on(node, ['nft', commands.join('\n')]);
}
