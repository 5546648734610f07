import { AppRef } from '@stateful-apps/backstage-plugin-common';

/** An app's path in the plugin's API. */
export function appPath({ cluster, namespace, name }: AppRef): string {
  return `/api/stateful-apps/apps/${cluster}/${namespace}/${name}`;
}
