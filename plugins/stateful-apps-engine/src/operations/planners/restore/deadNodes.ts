import { CatalogEntry } from '../../../backups/SnapshotState';
import { ConsulMemberFacts, NodesAndMembers } from '../../../common';

type Catalog = ReadonlyMap<string, CatalogEntry>;

/**
 * A restored node whose address serves no running agent.
 *
 * - `gone`: its member has left or failed, or another agent has its name.
 * - `moved`: its agent runs at another address.
 * - `absent`: gossip does not know it. It may still run, without servers.
 *
 * @internal
 */
export interface DeadNode {
  name: string;
  entry: CatalogEntry;
  cause: 'gone' | 'moved' | 'absent';
}

/** Matches by node ID, because a replaced pod has the name of its predecessor. @internal */
export function findDeadNodes(
  backup: Catalog,
  { nodes, members }: NodesAndMembers,
): DeadNode[] {
  const byName = new Map(members.map(member => [member.name, member]));
  return nodes.flatMap<DeadNode>(({ name, id, address }) => {
    const entry = backup.get(name);
    if (!id || entry?.id !== id || !entry.hasAgent) return [];
    const member = byName.get(name);
    if (!member) return [{ name, entry, cause: 'absent' }];
    if (member.nodeId !== id || member.status !== 'alive') {
      return [{ name, entry, cause: 'gone' }];
    }
    return member.address === address ? [] : [{ name, entry, cause: 'moved' }];
  });
}

/**
 * Whether an agent of the backup is still a member at its old address. Gossip
 * then connects every other agent that still runs, so an absent one has stopped.
 *
 * @internal
 */
export function isSameGossipPool(
  backup: Catalog,
  members: readonly ConsulMemberFacts[],
): boolean {
  return members.some(({ name, nodeId, address, status }) => {
    const entry = backup.get(name);
    return (
      status === 'alive' && entry?.id === nodeId && entry?.address === address
    );
  });
}
