import { LoggerService } from '@backstage/backend-plugin-api';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { withDeadline } from '../lib/async';
import { Clock, isoTime } from '../lib/clock';
import {
  Alert,
  MAX_SCOPE,
  Message,
  nextDelivery,
  toNotification,
} from './Alert';
import { AlertRow, AlertTable, isClaimed, Swap } from './AlertTable';

/** A request without a response after this time is repeated, by any backend replica. */
export const CLAIM_MS = 120_000;
/** The next notification waits this long for a response. That keeps their order, and limits their rate. */
const PATIENCE_MS = 200;
/** A request without a response after this time is reported as failed. */
export const RESPONSE_MS = 30_000;
const FIRST_RETRY_MS = 5_000;
const MAX_RETRY_MS = 10 * 60_000;

/** An alert, with its row as it was when the alert was found due. */
export type DueAlert = Alert & { row?: AlertRow };

/** Whether the alert was sent, but may have reached nobody. */
export const isPending = (row?: AlertRow): boolean =>
  row?.state === 'nobody' || row?.state === 'unsure';

/** Backstage's notification client does not retry. */
export const retryMsAfter = (failures: number): number =>
  Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS);

/** Only a 404 means that the notifications plugin is missing, and so has stored nothing. */
export function isPluginMissing(error: unknown): boolean {
  const { statusCode, message } = error as Error & { statusCode?: number };
  return statusCode === 404 || /\bfailed with status 404\b/.test(message);
}

/**
 * Sends notifications from one backend replica: it claims the rows, sends, and
 * records the result. A failed request may have been stored, so its rows keep
 * their scope, and the next attempt replaces it.
 */
export class Courier {
  readonly #requests = new Set<Promise<void>>();
  /** The failures in a row, by scope. */
  readonly #failures = new Map<string, number>();

  constructor(
    private readonly options: {
      table: AlertTable;
      notifications: NotificationService;
      onError(error: unknown): void;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** Resolves once the present requests have ended. */
  async idle(): Promise<void> {
    await Promise.all(this.#requests);
  }

  /** Records findings that nobody hears of. */
  async record(alerts: readonly DueAlert[]): Promise<void> {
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
  async open(alerts: DueAlert[]): Promise<void> {
    const { table, clock, logger } = this.options;
    const [{ row, told, source }] = alerts;
    const earlier =
      isPending(row) && row!.told === told ? row!.state : undefined;
    const message = await source.open(alerts);
    const next = message && nextDelivery(earlier, message.reach);
    if (!message || !next) return;
    const now = isoTime(clock);
    // A changed problem replaces its own notification, but not a digest of others.
    const continues =
      row?.scope &&
      row.state !== 'ended' &&
      (row.told === told || !(row.is_digest || message.isDigest));
    const before = continues ? row : undefined;
    const shared = {
      scope: before?.scope ?? `${message.name}:${now}`.slice(-MAX_SCOPE),
      recipients: JSON.stringify([
        ...new Set([
          ...JSON.parse(before?.recipients ?? '[]'),
          ...(message.remember ?? message.entityRefs),
        ]),
      ]),
      excluded: before
        ? before.excluded
        : JSON.stringify(message.excluded ?? []),
      is_digest: Boolean(message.isDigest || before?.is_digest),
      at: before?.at ?? now,
      state: 'sending' as const,
    };
    const claims = await table.swap(
      alerts.map(alert => ({
        ...this.#swapOf(alert, { ...shared, told: alert.told }),
        alert,
      })),
    );
    await this.#dispatch(claims, next.state, async () => {
      if (!next.sends) return;
      const own =
        claims.length < alerts.length
          ? await source.open(claims.map(it => it.alert))
          : message;
      await this.#send(own!, own!.entityRefs, shared);
      if (['administrators', 'nobody'].includes(message.reach))
        logger.warn(
          `No owner of ${message.name} has a member in the catalog, so its notification to ${message.entityRefs.join(', ')} reached ${message.reach}. The setup check names the setting to correct.`,
        );
    });
  }

  /** Ends alerts that share a notification, and replaces it after its last one. */
  async close(alerts: DueAlert[]): Promise<void> {
    const { table } = this.options;
    const [last] = alerts;
    const { scope } = last.row!;
    const claims = await table.swap(
      alerts.map(it => this.#swapOf(it, { state: 'ending' })),
    );
    await this.#dispatch(claims, 'ended', async () => {
      // Another replica may have ended the others meanwhile.
      const rows = scope ? await table.readScope(scope) : [];
      if (
        rows.length === 0 ||
        rows.some(it => it.state !== 'ending' && it.state !== 'ended')
      )
        return;
      const message = await last.source.close(last, rows);
      if (!message) return;
      const { entityRefs, remember = entityRefs } = message;
      const former = rows.flatMap((it): string[] => JSON.parse(it.recipients));
      const others = former.filter(it => !remember.includes(it));
      await this.#send(
        message,
        [...new Set([...entityRefs, ...others.sort()])],
        last.row!,
      );
    });
  }

  /** Starts the request of claimed rows. A slow one continues in the background. */
  async #dispatch(
    claims: readonly Swap[],
    state: AlertRow['state'],
    send: () => Promise<void>,
  ): Promise<void> {
    const { clock, onError } = this.options;
    if (claims.length === 0) return;
    const request = send()
      .then(
        () => this.#succeeded(claims, state),
        error => {
          onError(error);
          return this.#failed(claims, error);
        },
      )
      .catch(onError)
      .finally(() => this.#requests.delete(request));
    this.#requests.add(request);
    withDeadline(clock, RESPONSE_MS, request).catch(onError);
    await withDeadline(clock, PATIENCE_MS, request).catch(() => {});
  }

  /** A late request can have replaced a newer notification, which is then sent again. */
  async #succeeded(
    claims: readonly Swap[],
    state: AlertRow['state'],
  ): Promise<void> {
    const { table, clock } = this.options;
    const { scope } = claims[0].to!;
    this.#failures.delete(scope);
    const seen = isoTime(clock);
    const won = await table.swap(
      claims.map(({ to, ...key }) => ({
        ...key,
        from: to,
        to: { ...to!, state, seen_at: seen },
      })),
    );
    if (won.length === claims.length || !scope) return;
    const swaps = (await table.readScope(scope)).flatMap(from => {
      const { kind, subject } = from;
      const sent = claims.find(
        it => it.kind === kind && it.subject === subject,
      )?.to;
      const step = stepOf(from);
      if (!sent) return [];
      if (from.told === sent.told && step === sent.state)
        return isClaimed(from)
          ? { kind, subject, from, to: { ...from, state } }
          : [];
      const to = { ...from, state: step, seen_at: this.#claimedFor(0) };
      return { kind, subject, from, to };
    });
    await table.swap(swaps);
  }

  /** The claim then expires when the retry is due. */
  async #failed(claims: readonly Swap[], error: unknown): Promise<void> {
    const { scope } = claims[0].to!;
    const failures = (this.#failures.get(scope) ?? 0) + 1;
    const isUnsent = isPluginMissing(error);
    if (!isUnsent) this.#failures.set(scope, failures);
    const seen = this.#claimedFor(retryMsAfter(failures));
    await this.options.table.swap(
      claims.map(({ from, to, ...key }) => ({
        ...key,
        from: to,
        to: isUnsent ? from : { ...to!, seen_at: seen },
      })),
    );
  }

  /** The `seen_at` of a claim that expires after this time. */
  #claimedFor(ms: number): string {
    return new Date(this.options.clock.now() + ms - CLAIM_MS).toISOString();
  }

  async #send(
    message: Message,
    entityRef: string[],
    row: Pick<AlertRow, 'scope' | 'excluded'>,
  ): Promise<void> {
    if (entityRef.length > 0)
      await this.options.notifications.send(
        toNotification(message, entityRef, row),
      );
  }

  #swapOf(alert: DueAlert, change: Partial<AlertRow>): Swap {
    const { kind, subject, row: from, appName } = alert;
    const to = {
      recipients: '[]',
      is_digest: false,
      ...from,
      ...change,
      ...{ kind, subject, app: appName ?? from?.app ?? null },
      seen_at: isoTime(this.options.clock),
    };
    return { kind, subject, from, to: to as AlertRow };
  }
}

/** The claim under which a row's last notification was sent. */
function stepOf({ state }: AlertRow): 'sending' | 'ending' {
  return state === 'ending' || state === 'ended' ? 'ending' : 'sending';
}
