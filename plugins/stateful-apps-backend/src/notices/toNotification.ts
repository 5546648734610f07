import { parseEntityRef } from '@backstage/catalog-model';
import {
  AppView,
  entityPaths,
  Notice,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Notification } from './NotificationService';

/** As long as the notifications backend keeps them. */
const MAX_TITLE = 255;
const MAX_SCOPE = 255;

/** A notice to the owners of an app, in one thread for each app, that leads to its tab. */
export function toNotification(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  { title, description, severity }: Notice,
  topic: 'verdict' | 'backup' = 'verdict',
): Notification {
  const app = stringifyAppRef(ref);
  // A backup notification must not replace one about the app's status.
  const scope = topic === 'verdict' ? app : `${app}:${topic}`;
  return {
    recipients: { type: 'entity', entityRef: entityRefs },
    payload: {
      title: title.slice(0, MAX_TITLE),
      description,
      severity,
      link: entityPaths(parseEntityRef(entityRefs[0])).tabPath,
      topic,
      scope: scope.slice(-MAX_SCOPE),
    },
  };
}
