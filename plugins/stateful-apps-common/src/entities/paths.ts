import { AppRef } from '../model';

/**
 * The path of an app's page, from the Backstage root. Every app has one, with
 * or without an entity.
 *
 * @public
 */
export function appPagePath({ cluster, namespace, name }: AppRef): string {
  const segments = [cluster, namespace, name].map(encodeURIComponent);
  return `/stateful-apps/${segments.join('/')}`;
}

/** The paths of an entity's page and its Stateful tab. @public */
export interface EntityPaths {
  entityPath: string;
  tabPath: string;
}

/** Builds an entity's catalog paths, from the Backstage root. @public */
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
