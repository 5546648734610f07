import { CatalogNode, StateData } from './StateData';

/**
 * The other node that holds a name. It holds the name until its health check is
 * critical, even if it is dead.
 */
export function nameHolder(
  { nodes }: StateData,
  name: string,
  id: string,
): CatalogNode | undefined {
  const holder = nodes.get(name);
  const isFree = !holder || holder.id === id || holder.health === 'critical';
  return isFree ? undefined : holder;
}
