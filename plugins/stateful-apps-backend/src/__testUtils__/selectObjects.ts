import { GatewaySelectors } from '@stateful-apps/backstage-plugin-node';
import { parseFieldSelector, parseLabelSelector } from 'practice-cluster';

/** Whether an object matches the selectors of a request. */
export function selectorOf(
  resource: string,
  { labelSelector = '', fieldSelector = '' }: GatewaySelectors,
): (object: any) => boolean {
  const byLabel = parseLabelSelector(labelSelector);
  const byField = parseFieldSelector(resource, fieldSelector);
  return object => byLabel(object.metadata.labels ?? {}) && byField(object);
}

/**
 * The event that a watch with selectors receives for a change. As in
 * Kubernetes, an object that stops matching is reported as deleted, with its
 * last matching content.
 */
export function selectedEvent(
  matches: (object: any) => boolean,
  { type, object, before }: { type: string; object: any; before?: any },
): { type: string; object: any } | undefined {
  if (type !== 'MODIFIED')
    return matches(object) ? { type, object } : undefined;
  if (matches(object))
    return { type: matches(before) ? type : 'ADDED', object };
  if (!matches(before)) return undefined;
  const { resourceVersion } = object.metadata;
  const metadata = { ...before.metadata, resourceVersion };
  return { type: 'DELETED', object: { ...before, metadata } };
}
