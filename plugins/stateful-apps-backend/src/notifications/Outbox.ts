import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import { dueBatches } from '@stateful-apps/engine/notifications';
import { Clock, isoTime } from '../lib/clock';
import { Alert, AlertSource } from './Alert';
import { AlertTable } from './AlertTable';
import { Courier, isPending } from './Courier';

const TICK_MS = 5_000;
/** How often alerts that wait for a recipient are examined again. */
const RECHECK_MS = 15_000;
/** Another replica can have sent an alert whose problem this one never saw. */
const RELOAD_MS = 60_000;
/** A replica that has not sent its notification after this time has probably stopped. */
const CLAIM_MS = 120_000;
const MAX_RETRY_MS = 10 * 60_000;

type Timed = Alert & { dueAt: number };

const keyOf = ({ kind, subject, told }: Alert) => `${kind} ${subject} ${told}`;

/**
 * Delivers what its sources find, repeats it after a failure, and replaces each
 * notification when its cause ends. All backend replicas run it, and one sends.
 */
export class Outbox {
  readonly #sources: Array<AlertSource<any>> = [];
  readonly #courier: Courier;
  /** Since when each finding has been in its phase. */
  #since = new Map<string, number>();
  /** The due findings of the last round. Only a new one starts a round before `#nextAt`. */
  #examined = new Set<string>();
  #nextAt = 0;
  #loadedAt = -Infinity;
  #failures = 0;
  #round?: Promise<void>;
  #cancel = () => {};

  constructor(
    private readonly options: {
      table: AlertTable;
      notifications: NotificationService;
      /** How long a problem must last. */
      delayMs: number;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#courier = new Courier(options);
  }

  add<T extends Alert>(source: AlertSource<T>): void {
    this.#sources.push(source);
  }

  /** @throws if the database cannot be read. */
  async start(): Promise<void> {
    const { table, clock } = this.options;
    await this.#load();
    const at = isoTime(clock);
    const blank = { told: '', scope: '', recipients: '[]', is_digest: false };
    // The first start, and the upgrade that the migration has noted, get their time.
    const first = { kind: 'start', subject: 'first' };
    await table.swap(
      [first, ...table.all('start')]
        .filter(it => !table.get(it)?.at)
        .map(({ kind, subject }) => ({
          ...{ kind, subject, from: table.get({ kind, subject }) },
          to: {
            kind,
            subject,
            ...blank,
            state: 'delivered' as const,
            at,
            seen_at: at,
          },
        })),
    );
    await this.#load();
    this.#tick();
  }

  async stop(): Promise<void> {
    this.#cancel();
    await this.#round;
  }

  #tick(): void {
    const { clock } = this.options;
    const now = clock.now();
    const work = this.#findWork();
    const nextDue = Math.min(
      ...new Set(work.map(it => it.dueAt).filter(it => it > now)),
    );
    this.#cancel = clock.after(Math.min(TICK_MS, nextDue - now), () =>
      this.#tick(),
    );
    const due = work.filter(it => it.dueAt <= now).map(keyOf);
    const isWanted =
      due.some(it => !this.#examined.has(it)) ||
      (clock.elapsed() >= this.#nextAt &&
        (due.length > 0 || clock.elapsed() >= this.#loadedAt + RELOAD_MS));
    if (!isWanted || this.#round) return;
    this.#examined = new Set(due);
    this.#round = this.#run().finally(() => {
      this.#round = undefined;
    });
  }

  /** The findings that differ from what was sent. */
  #findWork(): Timed[] {
    const { table, clock } = this.options;
    const now = clock.now();
    const before = this.#since;
    this.#since = new Map();
    return this.#sources
      .flatMap((it): Alert[] => it.list())
      .flatMap(alert => {
        const row = table.get(alert);
        const isClaimed = row?.state === 'sending' || row?.state === 'ending';
        if (isClaimed && now < Date.parse(row.seen_at) + CLAIM_MS) return [];
        const isSent = table.told(alert) === alert.told;
        if (isSent && !isClaimed && !isPending(row)) return [];
        const phase = `${alert.kind} ${alert.subject} ${alert.phase ?? alert.told}`;
        const since = before.get(phase) ?? now;
        this.#since.set(phase, since);
        return { ...alert, dueAt: isSent ? since : since + alert.delayMs };
      });
  }

  /** Never rejects. One notification that fails does not hold back the others. */
  async #run(): Promise<void> {
    const { clock, logger } = this.options;
    const errors: unknown[] = [];
    const attempt = (work: Promise<void>) =>
      work.catch(error => void errors.push(error));
    await attempt(this.#deliver(attempt));
    this.#failures = errors.length > 0 ? this.#failures + 1 : 0;
    // Backstage's notification client does not retry.
    const retryMs = Math.min(TICK_MS * 2 ** (this.#failures - 1), MAX_RETRY_MS);
    this.#nextAt =
      clock.elapsed() + (this.#failures > 0 ? retryMs : RECHECK_MS);
    if (this.#failures === 1)
      logger.warn(
        `Cannot send notifications. ${adviceAfter(errors[0])}`,
        toError(errors[0]),
      );
  }

  async #deliver(
    attempt: (work: Promise<void>) => Promise<void>,
  ): Promise<void> {
    const { table, clock, delayMs } = this.options;
    await this.#load();
    const work = this.#findWork();
    const due = work.filter(it => it.dueAt <= clock.now());
    const isSilent = (it: Alert) => !it.notice;
    if (due.some(isSilent))
      await attempt(this.#courier.record(due.filter(isSilent)));

    // A problem that has changed leaves its digest, and is then a new alert.
    const hasLeft = (it: Alert) =>
      !it.told ||
      (!!table.get(it)?.is_digest && (table.told(it) ?? it.told) !== it.told);
    const spoken = due.filter(it => !isSilent(it));
    const ended = spoken.filter(hasLeft);
    const repeated = spoken.filter(it => it.told && it.told === table.told(it));
    const byScope = (alerts: Timed[]) =>
      groupBy(alerts, it => table.get(it)!.scope);
    const fresh = work.filter(
      it => !isSilent(it) && !hasLeft(it) && it.told !== table.told(it),
    );
    for (const alerts of byScope(ended))
      await attempt(this.#courier.close(alerts));
    for (const alerts of byScope(repeated))
      await attempt(this.#courier.open(alerts));
    for (const source of this.#sources) {
      const own = fresh.filter(it => it.source === source);
      if (!own.some(it => it.dueAt <= clock.now())) continue;
      for (const batch of dueBatches(
        await source.group(own),
        clock.now(),
        delayMs,
      ))
        await attempt(this.#courier.open(batch));
    }
  }

  async #load(): Promise<void> {
    await this.options.table.load();
    this.#loadedAt = this.options.clock.elapsed();
  }
}

/** What to do about a notification that was not sent. Only a 404 means that the plugin is missing. */
function adviceAfter(error: unknown): string {
  const { statusCode, message } = error as Error & { statusCode?: number };
  return statusCode === 404 || /\bfailed with status 404\b/.test(message)
    ? 'Install @backstage/plugin-notifications-backend, or set statefulApps.notifications.enabled to false.'
    : 'They will be retried.';
}
