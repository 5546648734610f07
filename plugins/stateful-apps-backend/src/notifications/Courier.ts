import { LoggerService } from '@backstage/backend-plugin-api';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { Clock, isoTime } from '../lib/clock';
import {
  Alert,
  MAX_SCOPE,
  Message,
  nextDelivery,
  toNotification,
} from './Alert';
import { AlertRow, AlertTable, Swap } from './AlertTable';

/** Whether the alert was sent, but may have reached nobody. */
export const isPending = (row?: AlertRow): boolean =>
  row?.state === 'nobody' || row?.state === 'unsure';

/** Sends one notification from one backend replica: it claims the rows, sends, and records the result. */
export class Courier {
  constructor(
    private readonly options: {
      table: AlertTable;
      notifications: NotificationService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** Records findings that nobody hears of. */
  async record(alerts: readonly Alert[]): Promise<void> {
    const at = isoTime(this.options.clock);
    await this.options.table.swap(
      alerts.map(it =>
        this.#swapOf(
          it,
          it.told
            ? {
                told: it.told,
                state: 'delivered',
                scope: '',
                is_digest: false,
                at,
              }
            : { state: 'ended' },
        ),
      ),
    );
  }

  /** Sends new alerts, or again those that may have reached nobody. */
  async open(alerts: Alert[]): Promise<void> {
    const { table, clock, logger } = this.options;
    const [first] = alerts;
    const row = table.get(first);
    const earlier =
      isPending(row) && row!.told === first.told ? row!.state : undefined;
    let message = await first.source.open(alerts);
    const next = message && nextDelivery(earlier, message.reach);
    if (!message || !next) return;
    const now = isoTime(clock);
    // A changed problem replaces its own notification, but not a digest of others.
    const continues =
      row?.scope &&
      row.state !== 'ended' &&
      (row.told === first.told || !(row.is_digest || message.isDigest));
    const scope = continues
      ? row.scope
      : `${message.name}:${now}`.slice(-MAX_SCOPE);
    const recipients = JSON.stringify([
      ...new Set([
        ...(continues ? JSON.parse(row.recipients) : []),
        ...(message.remember ?? message.entityRefs),
      ]),
    ]);
    const shared = {
      scope,
      recipients,
      is_digest: !!message.isDigest,
      at: continues ? row.at : now,
    };
    const claims = await table.swap(
      alerts.map(alert => ({
        ...this.#swapOf(alert, {
          ...shared,
          told: alert.told,
          state: 'sending',
        }),
        alert,
      })),
    );
    if (claims.length === 0) return;
    await this.#finish(claims, next.state, async () => {
      if (claims.length < alerts.length)
        message = await first.source.open(claims.map(it => it.alert));
      if (next.sends) await this.#send(message!, message!.entityRefs, scope);
    });
    if (next.sends && ['administrators', 'nobody'].includes(message.reach))
      logger.warn(
        `No owner of ${message.name} has a member in the catalog, so its notification to ${message.entityRefs.join(', ')} reached ${message.reach}. The setup check names the setting to correct.`,
      );
  }

  /** Ends alerts that share a notification, and replaces it after its last one. */
  async close(alerts: Alert[]): Promise<void> {
    const { table } = this.options;
    const { scope } = table.get(alerts[0])!;
    const claims = await table.swap(
      alerts.map(it => this.#swapOf(it, { state: 'ending' })),
    );
    if (claims.length === 0) return;
    await this.#finish(claims, 'ended', async () => {
      // Another replica may have ended the others meanwhile.
      await table.load();
      const rows = table.all().filter(it => it.scope === scope);
      if (
        !scope ||
        rows.some(it => it.state !== 'ending' && it.state !== 'ended')
      )
        return;
      const message = await alerts[0].source.close(alerts[0], rows);
      if (!message) return;
      const { entityRefs, remember = entityRefs } = message;
      const former = rows.flatMap((it): string[] => JSON.parse(it.recipients));
      const others = former.filter(it => !remember.includes(it));
      await this.#send(
        message,
        [...new Set([...entityRefs, ...others.sort()])],
        scope,
      );
    });
  }

  /** After a failure, the claimed rows get their earlier values, so that a retry sends them. */
  async #finish(
    claims: readonly Swap[],
    state: AlertRow['state'],
    work: () => Promise<void>,
  ): Promise<void> {
    const { table } = this.options;
    const claimed = claims.map(it => ({
      ...it,
      from: table.get(it)!,
      before: it.from,
    }));
    try {
      await work();
    } catch (error) {
      await table.swap(claimed.map(it => ({ ...it, to: it.before })));
      throw error;
    }
    await table.swap(claimed.map(it => ({ ...it, to: { ...it.from, state } })));
  }

  async #send(
    message: Message,
    entityRef: string[],
    scope: string,
  ): Promise<void> {
    if (entityRef.length > 0)
      await this.options.notifications.send(
        toNotification(message, entityRef, scope),
      );
  }

  #swapOf({ kind, subject }: Alert, change: Partial<AlertRow>): Swap {
    const from = this.options.table.get({ kind, subject });
    const seen = { kind, subject, seen_at: isoTime(this.options.clock) };
    const to = {
      recipients: '[]',
      is_digest: false,
      ...from,
      ...change,
      ...seen,
    };
    return { kind, subject, from, to: to as AlertRow };
  }
}
