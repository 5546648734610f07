import { AppRef, stringifyAppRef } from '../model';

/**
 * The path of an app's page, from the Backstage root. Every app has one, with
 * or without an entity.
 */
export function appPagePath({ cluster, namespace, name }: AppRef): string {
  const segments = [cluster, namespace, name].map(encodeURIComponent);
  return `/stateful-apps/${segments.join('/')}`;
}

/** The paths of an entity's page and its Stateful tab. */
export interface EntityPaths {
  entityPath: string;
  tabPath: string;
}

/** Builds an entity's catalog paths, from the Backstage root. */
export function entityPaths(ref: {
  kind: string;
  namespace: string;
  name: string;
}): EntityPaths {
  const segments = [ref.namespace, ref.kind, ref.name].map(segment =>
    encodeURIComponent(segment.toLocaleLowerCase('en-US')),
  );
  const entityPath = `/catalog/${segments.join('/')}`;
  return { entityPath, tabPath: `${entityPath}/stateful` };
}

/**
 * The link to one app: its entity's tab, which can show several apps, or else its own page.
 *
 * @param tabPath - The path of the Stateful tab, if the app has an entity.
 */
export function appLink(
  ref: AppRef,
  tabPath: string | undefined,
  query: URLSearchParams = new URLSearchParams(),
): string {
  const app = tabPath && new URLSearchParams({ app: stringifyAppRef(ref) });
  const search = [app ?? '', query].map(String).filter(Boolean).join('&');
  return `${tabPath ?? appPagePath(ref)}${search && `?${search}`}`;
}
