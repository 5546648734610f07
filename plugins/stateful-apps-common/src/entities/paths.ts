import { AppRef } from '../model';

/** The path of an app's own page, from the root of Backstage's app; an app has it whether or not an entity claims it. @public */
export function appPagePath({ cluster, namespace, name }: AppRef): string {
  const segments = [cluster, namespace, name].map(encodeURIComponent);
  return `/stateful-apps/${segments.join('/')}`;
}

/** Where the page of an entity and its tab of ours stand in the app. @public */
export interface EntityPaths {
  entityPath: string;
  tabPath: string;
}

/** The paths as Backstage's catalog has them, from the root of the app. @public */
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
