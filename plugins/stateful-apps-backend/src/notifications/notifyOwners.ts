import { parseEntityRef } from '@backstage/catalog-model';
import {
  NotificationSendOptions,
  NotificationService,
} from '@backstage/plugin-notifications-node';
import {
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  entityPaths,
  Notice,
} from '@stateful-apps/backstage-plugin-common/internal';
import type { AppOwners, OwnedApp } from '../auth/owners';

/** Column sizes in the notifications backend. */
const MAX_TITLE = 255;
const MAX_SCOPE = 255;

/** Resolves an app to the recipients of its notifications. */
export type Recipients = Pick<AppOwners, 'recipientsOf'> &
  Partial<Pick<AppOwners, 'of' | 'missingOf'>>;

/** Whether a notice would reach anyone. Until then, it must not be recorded as sent. */
export function hasRecipients(
  owners: Recipients,
  app: OwnedApp | undefined,
): boolean {
  return Boolean(app?.view.entityRefs.length || owners.of?.(app).length);
}

/**
 * Sends a notice to the same owners that permissions use.
 *
 * @param incident - Names the problem. Its later notices and its recovery replace this notification.
 */
export async function notifyOwners(
  to: { notifications: NotificationService; owners: Recipients },
  app: OwnedApp,
  notice: Notice & { repair?: 'renew-certificate' },
  topic: 'verdict' | 'backup' | 'certificate' = 'verdict',
  incident?: string,
): Promise<void> {
  const entityRef = await to.owners.recipientsOf(app);
  if (entityRef.length === 0) return;
  const payload = toPayload(app.view, notice, topic, incident);
  await to.notifications.send({
    recipients: { type: 'entity', entityRef },
    payload,
  });
}

/**
 * Links to the app's tab or page. A notification replaces the previous one with the
 * same scope, and keeps its date.
 */
function toPayload(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  { title, description, severity, repair }: Notice & { repair?: string },
  topic: 'verdict' | 'backup' | 'certificate',
  incident: string | undefined,
): NotificationSendOptions['payload'] {
  const app = stringifyAppRef(ref);
  // A backup notification must not replace one about the app's status.
  const subject = topic === 'verdict' ? app : `${app}:${topic}`;
  const scope = incident ? `${subject}:${incident}` : subject;
  return {
    title: title.slice(0, MAX_TITLE),
    description,
    severity,
    link: appLink(
      ref,
      entityRefs[0] && entityPaths(parseEntityRef(entityRefs[0])).tabPath,
      new URLSearchParams(repair && { repair }),
    ),
    topic,
    scope: scope.slice(-MAX_SCOPE),
  };
}
