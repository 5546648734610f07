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
} from '@stateful-apps/backstage-plugin-common/internal';
import { Notice } from '@stateful-apps/engine/notifications';
import type { AppOwners, OwnedApp } from '../auth/owners';
import { Delivery, nextDelivery } from './delivery';
import { IncidentRecipients } from './IncidentRecipients';

/** Column sizes in the notifications backend. */
const MAX_TITLE = 255;
const MAX_SCOPE = 255;

/** What sending a notification requires. */
export interface Sender {
  notifications: NotificationService;
  owners: Pick<AppOwners, 'of' | 'recipientsOf'>;
  incidents?: Pick<IncidentRecipients, 'add' | 'of'>;
  logger: LoggerService;
}

/** An alert or a recovery, and the record of it that all backend replicas share. */
export interface Announcement {
  notice: Notice & { repair?: 'renew-certificate'; tab?: 'history' };
  topic: 'verdict' | 'backup' | 'certificate' | 'deletion';
  /** Set if it ends the incident. It then also goes to those who got the alert. */
  isRecovery?: boolean;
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
  { notifications, owners, incidents, logger }: Sender,
  app: OwnedApp,
  announcement: Announcement,
): Promise<void> {
  const { pending, swap, isRecovery } = announcement;
  const { entityRefs, reach } = await owners.recipientsOf(app).catch(error => {
    if (!pending) throw error;
    return { entityRefs: [], reach: 'unknown' as const };
  });
  const next = nextDelivery(pending, reach);
  if (!next || !(await swap(pending, next.delivery))) return;
  if (!next.sends) return;
  try {
    const payload = toPayload(app.view, announcement);
    const entityRef = [...entityRefs];
    if (incidents) {
      // An entity's owners can change, so the present owners are stored instead.
      const reached = new Set([
        ...owners.of(app),
        ...entityRefs.filter(it => !app.view.entityRefs.includes(it)),
      ]);
      if (isRecovery) {
        const former = await incidents.of(payload.scope);
        entityRef.push(...former.filter(it => !reached.has(it)));
      } else await incidents.add(payload.scope, [...reached]);
    }
    if (entityRef.length === 0) return;
    await notifications.send({
      recipients: { type: 'entity', entityRef },
      payload,
    });
  } catch (error) {
    await swap(next.delivery, pending);
    throw error;
  }
  if (reach === 'administrators' || reach === 'nobody') {
    const name = stringifyAppRef(app.view.ref);
    logger.warn(
      `No owner of ${name} has a member in the catalog, so its notification to ${entityRefs.join(', ')} reached ${reach}. The setup check names the setting to correct.`,
    );
  }
}

/**
 * Links to the app's tab or page. A notification replaces the previous one with the
 * same scope, and keeps its date.
 */
export function toPayload(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  { notice, topic, incident }: Omit<Announcement, 'swap'>,
): NotificationSendOptions['payload'] & { scope: string } {
  const { title, description, severity, repair, tab } = notice;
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
      new URLSearchParams({ ...(repair && { repair }), ...(tab && { tab }) }),
    ),
    topic,
    scope: scope.slice(-MAX_SCOPE),
  };
}
