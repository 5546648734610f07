import { parseEntityRef } from '@backstage/catalog-model';
import {
  appPagePath,
  AppView,
  entityPaths,
  RepairRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';

/**
 * Where a person reads the plan of a repair and approves it: the tab of the
 * app's entity, or the app's own page where it belongs to none.
 */
export function repairPath(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  request: RepairRequest,
): string {
  const query = new URLSearchParams();
  let path = appPagePath(ref);
  if (entityRefs.length > 0) {
    path = entityPaths(parseEntityRef(entityRefs[0])).tabPath;
    // The tab may have several apps.
    query.set('app', stringifyAppRef(ref));
  }
  for (const [name, value] of Object.entries(request)) {
    // Each of `keys` is its own parameter, because a key can contain commas.
    if (Array.isArray(value)) value.forEach(key => query.append('key', key));
    else query.set(name, String(value));
  }
  return `${path}?${query}`;
}
