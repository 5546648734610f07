import { ResourceFreshness } from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  PodFacts,
  RESOURCES,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { WatchedFreshness } from '../watch/types';
import {
  describeUnreadable,
  UnreadableObject,
} from '../watch/UnreadableObjects';

/** An app's readable objects. */
interface AppObjects {
  set: StatefulSetFacts;
  pods: readonly PodFacts[];
  claims: readonly ClaimFacts[];
}

/**
 * The freshness of each resource for one app. An unreadable object makes a
 * resource `partial` only for the apps that may depend on it.
 */
export function freshnessFor(
  freshness: readonly WatchedFreshness[],
  app: AppObjects,
): ResourceFreshness[] {
  return freshness.map(({ unreadable = [], ...item }) => {
    if (item.state !== 'partial') return item;
    const { resource, since } = item;
    const own = unreadable.filter(object =>
      RESOURCES[resource].namespaced
        ? mayBeIn(app, object)
        : mayBeUsedBy(app, object),
    );
    return own.length > 0
      ? { ...item, message: describeUnreadable(resource, own) }
      : { resource, state: 'live', since };
  });
}

/**
 * The names of a StatefulSet's pods, PVCs, revisions, EndpointSlices and
 * Services contain its name or its Service's name.
 */
function mayBeIn({ set }: AppObjects, object: UnreadableObject): boolean {
  const { namespace, name } = object;
  if (namespace !== undefined && namespace !== set.namespace) return false;
  return (
    name === undefined ||
    name.includes(set.name) ||
    name.startsWith(set.serviceName || set.name)
  );
}

/**
 * Nodes, PersistentVolumes and StorageClasses are referenced by name. A
 * VolumeAttachment's name does not identify its volume.
 */
function mayBeUsedBy(
  { pods, claims }: AppObjects,
  { name }: UnreadableObject,
): boolean {
  if (name === undefined || name.startsWith('csi-')) return claims.length > 0;
  return (
    pods.some(pod => pod.nodeName === name) ||
    claims.some(
      claim => claim.volumeName === name || claim.storageClassName === name,
    )
  );
}
