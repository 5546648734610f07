import { RootConfigService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { certificateNotice, Notice } from '@stateful-apps/engine/notifications';
import { Knex } from 'knex';
import { Clock, isoTime } from '../lib/clock';
import { appColumns } from '../lib/database/queries';
import { AppRecord, AppStore } from '../status/AppStore';
import { Delivery, parseDelivery, RECHECK_MS, withDelivery } from './delivery';
import { hasRecipients, notifyOwners, Sender } from './notifyOwners';
import { readNotificationDelay } from './OwnerNotifier';

const TABLE = 'certificate_notices';
const RETRY_MS = 10 * 60_000;

/**
 * Notifies owners of a server certificate in its last 30 days, once across all
 * backend replicas and restarts. Every probe changes an app's view, so no timer
 * is needed. Returns a function that stops the notifications.
 */
export function startCertificateNotifications(
  options: Sender & {
    config: RootConfigService;
    apps: AppStore;
    knex: Knex;
    clock: Clock;
  },
): () => void {
  const { config, apps, knex, clock, logger } = options;
  if (readNotificationDelay(config) === undefined) return () => {};
  /** When each app and expiry is next attempted; `Infinity` once it is settled. */
  const dueAt = new Map<string, number>();

  /** Returns whether the alert is settled. */
  async function send(record: AppRecord, notice: Required<Notice>) {
    await knex(TABLE).where('expires_at', '<', isoTime(clock)).delete();
    const app = appColumns(record.view.ref);
    const sent = (await knex(TABLE).where(app).pluck('expires_at'))
      .map(parseDelivery)
      .filter(it => it.told === notice.told);
    const pending = sent.find(it => it.pending)?.pending;
    if (sent.length > 0 && !pending) return true;
    await notifyOwners(options, record, {
      notice,
      topic: 'certificate',
      incident: notice.told,
      pending,
      swap: (from, to) =>
        knex.transaction(trx => swap(trx, app, notice.told, { from, to })),
    });
    return false;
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
    send(change.record, notice).then(
      isSettled => {
        if (!isSettled) dueAt.set(key, clock.elapsed() + RECHECK_MS);
      },
      error => {
        dueAt.set(key, clock.elapsed() + RETRY_MS);
        logger.warn(
          `Cannot notify the owners of ${app} that its certificate expires. Retrying in ten minutes.`,
          toError(error),
        );
      },
    );
  });
}

/** The expiry is part of the key, so a sent alert has one row, and a pending alert a second one. */
async function swap(
  trx: Knex.Transaction,
  app: AppRef,
  expiresAt: string,
  { from, to }: { from?: Delivery; to?: Delivery },
): Promise<boolean> {
  const row = (delivery: Delivery = 'delivered') => ({
    ...app,
    expires_at: withDelivery(expiresAt, delivery),
  });
  if (!from) {
    const inserted = await trx(TABLE)
      .insert(row())
      .onConflict(Object.keys(row()))
      .ignore()
      .returning('expires_at');
    if (inserted.length === 0) return false;
  } else if (from !== 'delivered') {
    if ((await trx(TABLE).where(row(from)).delete()) === 0) return false;
  }
  if (!to) await trx(TABLE).where(row()).delete();
  else if (to !== 'delivered') await trx(TABLE).insert(row(to));
  return true;
}
