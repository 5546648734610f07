import { holderOf } from '../../../backups/restoreWarnings';
import {
  CatalogEntry,
  CatalogService,
  SnapshotState,
} from '../../../backups/SnapshotState';

/** What a whole restore brings back although the live cluster knows that it is over. @internal */
export interface Leftovers {
  /** IDs of the backup's sessions that have ended. */
  endedSessions: string[];
  /** The locks that those sessions hold in the backup. */
  freedLocks: string[];
  /** The freed locks whose keys Consul deletes, because their sessions have the behavior `delete`. */
  deletedKeys: string[];
  /** Locks that return to a running session, which has released them and does not expect them back. */
  revivedLocks: string[];
  /** Instances that their agent or controller has deregistered, moved or found failing. */
  staleServices: Array<{ node: string; serviceId: string }>;
  /** Failing instances that return as passing, and that no agent would register again. */
  failingServices: string[];
  /** Instances that return to an earlier address, and that no agent would register again. */
  movedServices: string[];
}

/** @param live - The cluster just before the restore. @internal */
export function findLeftovers(
  backup: SnapshotState,
  live: SnapshotState,
): Leftovers {
  const running = live.others.get('sessions');
  const freed = [...backup.locks].filter(([, id]) => !running?.has(id));
  const leftovers: Leftovers = {
    endedSessions: [...(backup.others.get('sessions')?.keys() ?? [])].filter(
      id => !running?.has(id),
    ),
    freedLocks: freed.map(([key]) => key),
    deletedKeys: freed
      .filter(([, id]) => backup.deletingSessions.has(id))
      .map(([key]) => key),
    revivedLocks: [...backup.locks]
      .filter(([key, id]) => running?.has(id) && live.locks.get(key) !== id)
      .map(([key]) => `${key} (${holderOf(backup, key)})`),
    staleServices: [],
    failingServices: [],
    movedServices: findMovedServices(backup, live),
  };
  const isOfController = (it: CatalogEntry) => it.isSynced && !it.hasAgent;
  const hasController = [...live.catalog.values()].some(isOfController);
  for (const [node, saved] of backup.catalog) {
    const current = live.catalog.get(node);
    // The endpoints controller removes a node with its last pod.
    const isEmptied = !current && hasController && isOfController(saved);
    // An agent's node that is gone or replaced is deregistered as a whole.
    // An external node can be registered again with any ID.
    const isExternal = current && !current.hasAgent && !saved.hasAgent;
    const isSame = isExternal || current?.id === saved.id;
    if (!isSame && !isEmptied) continue;
    for (const [serviceId, { name, endpoint }] of saved.services) {
      if (!isServed(saved, serviceId, endpoint)) continue;
      if (isServed(current, serviceId, endpoint)) continue;
      if (!current || current.isSynced) {
        leftovers.staleServices.push({ node, serviceId });
      } else if (current.services.get(serviceId)?.endpoint === endpoint) {
        leftovers.failingServices.push(name);
      }
    }
  }
  return leftovers;
}

/**
 * External instances whose service has lost their address and gained another.
 * The node and the instance ID often change with the address, so they are ignored.
 */
function findMovedServices(
  backup: SnapshotState,
  live: SnapshotState,
): string[] {
  const instancesOf = ({ catalog }: SnapshotState) =>
    [...catalog.values()].flatMap(({ services }) => [...services.values()]);
  const keyOf = (it: CatalogService) => `${it.endpoint} ${it.service}`;
  const saved = new Set(instancesOf(backup).map(keyOf));
  const running = instancesOf(live);
  const current = new Set(running.map(keyOf));
  const withNewAddress = new Set(
    running.filter(it => !saved.has(keyOf(it))).map(it => it.service),
  );
  return [...backup.catalog.values()]
    .filter(node => !node.hasAgent && !node.isSynced && !node.isFailing)
    .flatMap(({ services }) => [...services.values()])
    .filter(it => !it.isFailing && !current.has(keyOf(it)))
    .filter(it => withNewAddress.has(it.service))
    .map(it => it.name);
}

/** Whether the catalog serves this instance as passing, at this address. @internal */
export function isServed(
  node: CatalogEntry | undefined,
  serviceId: string,
  endpoint: string,
): boolean {
  const service = node?.services.get(serviceId);
  return (
    service?.endpoint === endpoint && !service.isFailing && !node?.isFailing
  );
}
