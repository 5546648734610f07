import { LoggerService } from '@backstage/backend-plugin-api';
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
import { Delivery, nextDelivery } from './delivery';

/** Column sizes in the notifications backend. */
const MAX_TITLE = 255;
const MAX_SCOPE = 255;

/** What sending a notification requires. */
export interface Sender {
  notifications: NotificationService;
  owners: Pick<AppOwners, 'of' | 'recipientsOf'>;
  logger: LoggerService;
}

/** An alert or a recovery, and the record of it that all backend replicas share. */
export interface Announcement {
  notice: Notice & { repair?: 'renew-certificate' };
  topic: 'verdict' | 'backup' | 'certificate';
  /** Names the problem. Its later notices and its recovery replace this notification. */
  incident?: string;
  /** Set if the alert was sent before, but may have reached nobody. */
  pending?: Delivery;
  /**
   * Changes the record with a compare-and-swap, and returns whether it did.
   * The value of `pending`, even if absent, stands for the record as it was read.
   */
  swap(from: Delivery | undefined, to: Delivery | undefined): Promise<boolean>;
}

/** Whether an app has an owner, or an entity that can give it one. Until then, its alerts wait. */
export function hasRecipients(
  owners: Sender['owners'],
  app: OwnedApp | undefined,
): boolean {
  return Boolean(app?.view.entityRefs.length || owners.of(app).length);
}

/**
 * Sends a notice to the same owners that permissions use, from the one backend
 * replica that records it. A pending alert is sent again once it reaches somebody.
 *
 * @throws If sending fails. The record is then reverted, so that a retry sends it.
 */
export async function notifyOwners(
  { notifications, owners, logger }: Sender,
  app: OwnedApp,
  announcement: Announcement,
): Promise<void> {
  const { pending, swap } = announcement;
  const { entityRefs, reach } = await owners.recipientsOf(app).catch(error => {
    if (!pending) throw error;
    return { entityRefs: [], reach: 'unknown' as const };
  });
  const next = nextDelivery(pending, reach);
  if (!next || !(await swap(pending, next.delivery))) return;
  if (!next.sends || entityRefs.length === 0) return;
  try {
    await notifications.send({
      recipients: { type: 'entity', entityRef: entityRefs },
      payload: toPayload(app.view, announcement),
    });
  } catch (error) {
    await swap(next.delivery, pending);
    throw error;
  }
  if (reach === 'administrators' || reach === 'nobody') {
    const name = stringifyAppRef(app.view.ref);
    logger.warn(
      `No owner of ${name} has a member in the catalog, so its notification to ${entityRefs.join(
        ', ',
      )} reached ${reach}. The setup check names the setting to correct.`,
    );
  }
}

/**
 * Links to the app's tab or page. A notification replaces the previous one with the
 * same scope, and keeps its date.
 */
function toPayload(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  { notice, topic, incident }: Announcement,
): NotificationSendOptions['payload'] {
  const { title, description, severity, repair } = notice;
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
