import {
  ClaimFacts,
  PodFacts,
  ResourceFreshness,
  RESOURCES,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common';
import { WatchedFreshness } from '../watch/types';
import {
  describeUnreadable,
  UnreadableObject,
} from '../watch/UnreadableObjects';

/** What an app is made of, as far as it can be read. */
interface AppObjects {
  set: StatefulSetFacts;
  pods: readonly PodFacts[];
  claims: readonly ClaimFacts[];
}

/**
 * How current the resources are for one app: an object that cannot be read
 * makes a resource `partial` for those apps that may rest on it, and for no
 * others.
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

/** Pods, claims, revisions, slices and Services of a set have its name, or its Service's, in theirs. */
function mayBeIn({ set }: AppObjects, object: UnreadableObject): boolean {
  const { namespace, name } = object;
  if (namespace !== undefined && namespace !== set.namespace) return false;
  return (
    name === undefined ||
    name.includes(set.name) ||
    name.startsWith(set.serviceName || set.name)
  );
}

/** Nodes, volumes and storage classes are referred to by name; an attachment's own name tells nothing. */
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
