import { parseEntityRef } from '@backstage/catalog-model';
import {
  AppRef,
  AppView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  entityPaths,
} from '@stateful-apps/backstage-plugin-common/internal';

/** Web servers refuse long queries, but never see the fragment. */
const MAX_QUERY = 2000;

/**
 * The page on which an operator reviews and approves a plan: the entity's tab,
 * or the app's own page if it has no entity.
 */
export function repairPath(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  request: RepairRequest,
): string {
  const query = new URLSearchParams();
  const tabPath =
    entityRefs[0] && entityPaths(parseEntityRef(entityRefs[0])).tabPath;
  for (const [name, value] of Object.entries(request)) {
    // Each of `keys` is its own parameter, because a key can contain commas.
    if (Array.isArray(value)) value.forEach(key => query.append('key', key));
    else
      query.set(
        name,
        typeof value === 'object' ? JSON.stringify(value) : String(value),
      );
  }
  const settings = query.get('settings');
  if (!settings || `${query}`.length <= MAX_QUERY)
    return appLink(ref, tabPath, query);
  query.delete('settings');
  return `${appLink(ref, tabPath, query)}#${new URLSearchParams({ settings })}`;
}

/** The app's own page, with the panel of one run. */
export function runPath(ref: AppRef, id: string): string {
  return appLink(ref, undefined, new URLSearchParams({ repair: id }));
}
