import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import { dueBatches } from '@stateful-apps/engine/notifications';
import { withDeadline } from '../lib/async';
import { Clock, isoTime } from '../lib/clock';
import { Alert, AlertSource } from './Alert';
import { AlertRow, AlertTable, isClaimed } from './AlertTable';
import {
  CLAIM_MS,
  Courier,
  DueAlert,
  isPending,
  isPluginMissing,
  retryMsAfter,
} from './Courier';

const TICK_MS = 5_000;
/** How often alerts that wait for a recipient are examined again. */
const RECHECK_MS = 15_000;
/** Another replica can have sent an alert whose problem this one never saw. */
const RELOAD_MS = 60_000;
/** How long a shutdown waits for responses. A request without one is repeated later. */
const STOP_MS = 5_000;

type Timed = DueAlert & { dueAt: number };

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
  /** The rounds in a row that found the notifications plugin missing. */
  #misses = 0;
  /** The last error, until no notification awaits a retry. */
  #error?: { cause: unknown; isOfRound: boolean };
  #isStopped = false;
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
    this.#courier = new Courier({
      ...options,
      onError: error => this.#failed(error),
    });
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
            version: '',
          },
        })),
    );
    await this.#load();
    this.#tick();
  }

  async stop(): Promise<void> {
    this.#cancel();
    this.#isStopped = true;
    const idle = Promise.resolve(this.#round).then(() => this.#courier.idle());
    await withDeadline(this.options.clock, STOP_MS, idle).catch(() => {});
  }

  /** Why a notification of this replica still awaits a retry. */
  get failure(): string | undefined {
    return this.#error && toError(this.#error.cause).message;
  }

  #tick(): void {
    const { clock } = this.options;
    const now = clock.now();
    const work = this.#findWork(this.#list());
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

  #list(): DueAlert[] {
    return this.#sources
      .flatMap((it): Alert[] => it.list())
      .map(alert => ({ ...alert, row: this.options.table.get(alert) }));
  }

  /** The findings that differ from what was sent. */
  #findWork(alerts: DueAlert[]): Timed[] {
    const now = this.options.clock.now();
    const before = this.#since;
    this.#since = new Map();
    return alerts.flatMap(alert => {
      const { row } = alert;
      if (isSent(alert) && !isClaimed(row) && !isPending(row)) return [];
      const phase = `${alert.kind} ${alert.subject} ${alert.phase ?? alert.told}`;
      const since = before.get(phase) ?? now;
      this.#since.set(phase, since);
      if (isClaimed(row) && now < Date.parse(row!.seen_at) + CLAIM_MS)
        return [];
      return { ...alert, dueAt: isSent(alert) ? since : since + alert.delayMs };
    });
  }

  /** Never rejects. One notification that fails or hangs does not hold back the others. */
  async #run(): Promise<void> {
    const { table, clock } = this.options;
    const attempt = async (work: () => Promise<void>) => {
      if (!this.#isStopped) await work().catch(error => this.#failed(error));
    };
    if (this.#error) this.#error.isOfRound = false;
    await attempt(() => this.#deliver(attempt));
    const { cause, isOfRound } = this.#error ?? {};
    // A claim that has long expired is of an alert whose cause is unknown now.
    const retriedSince = clock.now() - CLAIM_MS - RELOAD_MS;
    const isRetrying = (row: AlertRow) =>
      isClaimed(row) && Date.parse(row.seen_at) > retriedSince;
    if (!isOfRound && !table.all().some(isRetrying)) this.#error = undefined;
    this.#misses = isOfRound && isPluginMissing(cause) ? this.#misses + 1 : 0;
    this.#nextAt =
      clock.elapsed() +
      (this.#misses > 0 ? retryMsAfter(this.#misses) : RECHECK_MS);
  }

  #failed(cause: unknown): void {
    const advice = isPluginMissing(cause)
      ? 'Install @backstage/plugin-notifications-backend, or set statefulApps.notifications.enabled to false.'
      : 'They will be retried.';
    if (!this.#error)
      this.options.logger.warn(
        `Cannot send notifications. ${advice}`,
        toError(cause),
      );
    this.#error = { cause, isOfRound: true };
  }

  async #deliver(
    attempt: (work: () => Promise<void>) => Promise<void>,
  ): Promise<void> {
    const { clock, delayMs } = this.options;
    await this.#load();
    const listed = this.#list();
    const work = this.#findWork(listed);
    const due = work.filter(it => it.dueAt <= clock.now());
    const isSilent = (it: Alert) => !it.notice;
    if (due.some(isSilent))
      await attempt(() => this.#courier.record(due.filter(isSilent)));

    // A problem that has changed leaves its digest, and is then a new alert.
    const hasLeft = (it: DueAlert) =>
      !it.told || (!!it.row?.is_digest && (toldOf(it) ?? it.told) !== it.told);
    const spoken = due.filter(it => !isSilent(it));
    const isOpen = (it: DueAlert) => !isSilent(it) && !!it.told && isSent(it);
    const byScope = (alerts: Timed[]) => groupBy(alerts, it => it.row!.scope);
    const fresh = work.filter(
      it => !isSilent(it) && !hasLeft(it) && !isSent(it),
    );
    for (const alerts of byScope(spoken.filter(hasLeft)))
      await attempt(() => this.#courier.close(alerts));
    for (const alerts of byScope(spoken.filter(isOpen))) {
      // A repeated digest replaces the earlier one, so it names that one's problems too.
      const { scope, is_digest: isDigest } = alerts[0].row!;
      const delivered = (isDigest ? listed : []).filter(
        it =>
          it.row?.scope === scope &&
          it.row.state === 'delivered' &&
          isOpen(it) &&
          it.source === alerts[0].source,
      );
      await attempt(() => this.#courier.open([...alerts, ...delivered]));
    }
    for (const source of this.#sources) {
      const own = fresh.filter(it => it.source === source);
      if (!own.some(it => it.dueAt <= clock.now())) continue;
      await attempt(async () => {
        const grouped = await source.group(own);
        for (const batch of dueBatches(grouped, clock.now(), delayMs))
          await attempt(() => this.#courier.open(batch));
      });
    }
  }

  async #load(): Promise<void> {
    await this.options.table.load();
    this.#loadedAt = this.options.clock.elapsed();
  }
}

/** `told` of the open alert. */
function toldOf({ row }: DueAlert): string | undefined {
  return row?.state === 'ended' ? undefined : row?.told;
}

function isSent(alert: DueAlert): boolean {
  return toldOf(alert) === alert.told;
}
