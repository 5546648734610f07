import { CatalogEntry } from '@stateful-apps/engine/backups';
import { Fields, fieldsOf, text } from './msgpack';
import { endpointOf, scopeOf, serviceName } from './recordNames';

/** Adds an entry to a map, within the limits of a digest. */
export type Keep = <T>(map: Map<string, T>, name: string, value: T) => void;

/**
 * Adds a node, service or check record to the catalog. A snapshot has each
 * node before its services, and those before its checks.
 */
export function addRegistration(
  catalog: Map<string, CatalogEntry>,
  fields: Fields,
  keep: Keep,
): void {
  // Such nodes gossip in other pools, so this cluster's members say nothing about them.
  if (text(fields, 'PeerName') || scopeOf(fields)) return;
  const name = text(fields, 'Node');
  const node = catalog.get(name);
  if (fields.get('Service')) {
    const service = fieldsOf(fields.get('Service'));
    if (!node || scopeOf(service)) return;
    if (text(service, 'Service') === 'consul') {
      node.isServer = true;
      return;
    }
    keep(node.services, text(service, 'ID'), {
      name: serviceName(fields),
      service: text(service, 'Service'),
      endpoint: endpointOf(fields),
      isFailing: false,
    });
  } else if (fields.get('Check')) {
    if (node) addCheck(node, fieldsOf(fields.get('Check')));
  } else {
    const meta = fieldsOf(fields.get('NodeMeta') ?? new Map());
    if (text(meta, 'consul-network-segment')) return;
    keep(catalog, name, {
      id: text(fields, 'ID'),
      address: text(fields, 'Address'),
      isServer: false,
      hasAgent: false,
      // Only an agent's own sync adds the first of these. The leader registers a member without it.
      isSynced:
        meta.has('consul-network-segment') ||
        text(meta, 'synthetic-node') === 'true',
      isFailing: false,
      services: new Map(),
      sessions: [],
    });
  }
}

function addCheck(node: CatalogEntry, check: Fields): void {
  if (text(check, 'CheckID') === 'serfHealth') node.hasAgent = true;
  if (text(check, 'Status') !== 'critical' || scopeOf(check)) return;
  const serviceId = text(check, 'ServiceID');
  const failing = serviceId ? node.services.get(serviceId) : node;
  if (failing) failing.isFailing = true;
}
