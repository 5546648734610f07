import {
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import {
  certificateNotice,
  Notice,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { Clock, isoTime } from '../lib/clock';
import { appColumns } from '../lib/database/queries';
import { AppRecord, AppStore } from '../state/AppStore';
import { hasRecipients, notifyOwners, Recipients } from './notifyOwners';
import { readNotificationDelay } from './OwnerNotifier';

const TABLE = 'certificate_notices';
const RETRY_MS = 10 * 60_000;

/**
 * Notifies owners of a server certificate in its last 30 days, once across all
 * backend replicas and restarts. Every probe changes an app's view, so no timer
 * is needed. Returns a function that stops the notifications.
 */
export function startCertificateNotifications(options: {
  config: RootConfigService;
  apps: AppStore;
  knex: Knex;
  notifications: NotificationService;
  owners: Recipients;
  clock: Clock;
  logger: LoggerService;
}): () => void {
  const { config, apps, knex, clock, logger } = options;
  if (readNotificationDelay(config) === undefined) return () => {};
  /** When each app and expiry is next attempted; `Infinity` once it is settled. */
  const dueAt = new Map<string, number>();

  async function send(record: AppRecord, notice: Required<Notice>) {
    await knex(TABLE).where('expires_at', '<', isoTime(clock)).delete();
    const row = { ...appColumns(record.view.ref), expires_at: notice.told };
    const inserted = await knex(TABLE)
      .insert(row)
      .onConflict(Object.keys(row))
      .ignore()
      .returning('expires_at');
    if (inserted.length === 0) return;
    try {
      await notifyOwners(options, record, notice, 'certificate', notice.told);
    } catch (error) {
      await knex(TABLE).where(row).delete();
      throw error;
    }
  }

  return apps.subscribe(change => {
    if (change.type !== 'changed') return;
    const { view } = change.record;
    if (
      !view.certificateExpiresAt ||
      !hasRecipients(options.owners, change.record)
    )
      return;
    const notice = certificateNotice(view, isoTime(clock));
    const app = stringifyAppRef(view.ref);
    const key = `${app} ${notice?.told}`;
    if (!notice || clock.elapsed() < (dueAt.get(key) ?? 0)) return;
    dueAt.set(key, Infinity);
    send(change.record, notice).catch(error => {
      dueAt.set(key, clock.elapsed() + RETRY_MS);
      logger.warn(
        `Cannot notify the owners of ${app} that its certificate expires. Retrying in ten minutes.`,
        toError(error),
      );
    });
  });
}
