import {
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { NotificationService } from '@backstage/plugin-notifications-node';
import {
  AppRef,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  nextNotice,
  Notice,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, isoTime } from '../lib/clock';
import { readDuration } from '../lib/durationSettings';
import { AppRecord, AppStore } from '../state/AppStore';
import { adviceAfter, retryDelayMs } from './failures';
import { NoticeStore, OpenNotice, SentNotice } from './NoticeStore';
import { hasRecipients, notifyOwners, Recipients } from './notifyOwners';

/** An owner that comes from the catalog appears without a change of the app. */
const UNOWNED_MS = 15_000;

/** An open alert that reached nobody, because the catalog lacks its recipients. */
interface Undelivered {
  notice: Notice;
  incident?: string;
  /** The app's owners at the last attempt. */
  owners?: string;
  retryAt?: number;
}

interface WatchedApp {
  /** UID of its StatefulSet. */
  uid: string;
  view: AppView;
  since: string;
  reasonSince: string;
  wasKnown: boolean;
  told: SentNotice;
  isBusy: boolean;
  undelivered?: Undelivered;
  /** Failed attempts in a row, and when the next one is due, by `Clock.elapsed`. */
  retry?: { failures: number; at: number };
  /** Cancels the next scheduled check. */
  cancel: () => void;
}

/**
 * Notifies owners when an app's status worsens or recovers, once across all
 * backend replicas.
 */
export class OwnerNotifier {
  readonly #watched = new Map<string, WatchedApp>();
  #openNotices = new Map<string, OpenNotice>();
  #isFailing = false;
  #unsubscribe = () => {};

  constructor(
    private readonly options: {
      apps: AppStore;
      store: NoticeStore;
      notifications: NotificationService;
      owners: Recipients;
      clock: Clock;
      logger: LoggerService;
      /** How long a status must last before owners are notified. */
      delayMs: number;
    },
  ) {}

  async start(): Promise<void> {
    const { store, apps } = this.options;
    this.#openNotices = await store.load();
    this.#unsubscribe = apps.subscribe(change => {
      if (change.type === 'changed') this.#observe(change.record);
      else this.#forget(change.ref);
    });
    for (const record of apps.records()) this.#observe(record);
  }

  stop(): void {
    this.#unsubscribe();
    for (const { cancel } of this.#watched.values()) cancel();
    this.#watched.clear();
  }

  #observe({ view, statefulSet }: AppRecord): void {
    const uid = appUidOf(statefulSet);
    const key = stringifyAppRef(view.ref);
    if (this.#watched.get(key)?.uid !== uid) this.#forget(view.ref);
    const before = this.#watched.get(key);
    const now = isoTime(this.options.clock);
    if (!before) {
      const open = this.#openNotices.get(key);
      const app: WatchedApp = {
        uid,
        view,
        since: now,
        reasonSince: now,
        wasKnown: false,
        told: open?.uid === uid ? open.told : undefined,
        isBusy: false,
        cancel: () => {},
      };
      this.#watched.set(key, app);
      this.#check(app);
      return;
    }
    const { state, reason } = before.view.verdict;
    if (state !== view.verdict.state) before.since = now;
    if (reason !== view.verdict.reason) before.reasonSince = now;
    if (state !== 'unknown') before.wasKnown = true;
    before.view = view;
    this.#check(before);
  }

  #forget(ref: AppRef): void {
    const key = stringifyAppRef(ref);
    const app = this.#watched.get(key);
    if (!app) return;
    app.cancel();
    this.#watched.delete(key);
    // Keep the open notice: the app returns unchanged if only its cluster was
    // unavailable.
    const { uid, told } = app;
    if (told === undefined) this.#openNotices.delete(key);
    else this.#openNotices.set(key, { uid, told });
  }

  #check(app: WatchedApp): void {
    const { clock, delayMs, owners, apps } = this.options;
    app.cancel();
    // The app may have been removed while a notification was being sent.
    if (this.#watched.get(stringifyAppRef(app.view.ref)) !== app) return;
    if (app.isBusy) return;
    const { notice, againMs } = nextNotice({
      ...app,
      now: isoTime(clock),
      delayMs,
    });
    if (notice && !hasRecipients(owners, apps.get(app.view.ref))) {
      this.#scheduleCheck(app, UNOWNED_MS);
      return;
    }
    const waitMs = (app.retry?.at ?? -Infinity) - clock.elapsed();
    if (notice && waitMs > 0) {
      this.#scheduleCheck(app, waitMs);
      return;
    }
    if (notice) void this.#notify(app, notice);
    else app.retry = undefined;
    if (!notice && app.undelivered) {
      this.#scheduleCheck(app, Math.min(againMs ?? Infinity, UNOWNED_MS));
      void this.#redeliver(app, app.undelivered);
    } else if (againMs !== undefined) this.#scheduleCheck(app, againMs);
  }

  /** Sends an alert again once the app's owners are corrected. */
  async #redeliver(app: WatchedApp, alert: Undelivered): Promise<void> {
    const { apps, owners, clock } = this.options;
    const record = apps.get(app.view.ref);
    const current = owners.of?.(record).join();
    if (!record || !current || current === alert.owners) return;
    if (clock.elapsed() < (alert.retryAt ?? -Infinity)) return;
    app.isBusy = true;
    try {
      if ((await owners.missingOf?.(record))?.alertsGoTo !== 'nobody') {
        await notifyOwners(
          this.options,
          record,
          alert.notice,
          'verdict',
          alert.incident,
        );
        app.undelivered = undefined;
      }
      alert.owners = current;
    } catch (error) {
      this.#warn(error as Error);
      alert.retryAt = clock.elapsed() + UNOWNED_MS;
    }
    app.isBusy = false;
    this.#check(app);
  }

  #scheduleCheck(app: WatchedApp, delayMs: number): void {
    app.cancel = this.options.clock.after(delayMs, () => this.#check(app));
  }

  async #notify(app: WatchedApp, notice: Notice): Promise<void> {
    const { clock, store } = this.options;
    const { uid, view, told: from } = app;
    const subject = { ref: view.ref, uid };
    const at = isoTime(clock);
    app.isBusy = true;
    try {
      const incident =
        from === undefined ? at : await store.incidentOf(subject);
      const change = { from, to: notice.told, at, incident };
      const isFirst = await store.change(subject, change);
      app.undelivered = isFirst
        ? await this.#send({ uid, view }, notice, change)
        : undefined;
      app.told = isFirst ? notice.told : await store.find(subject);
      this.#isFailing = false;
      app.retry = undefined;
      app.isBusy = false;
      this.#check(app);
    } catch (error) {
      this.#warn(error as Error);
      app.isBusy = false;
      const failures = (app.retry?.failures ?? 0) + 1;
      app.retry = {
        failures,
        at: clock.elapsed() + retryDelayMs(failures),
      };
      this.#check(app);
    }
  }

  /** Reverts the stored notice if sending fails, so that it is retried. */
  async #send(
    { uid, view }: Pick<WatchedApp, 'uid' | 'view'>,
    notice: Notice,
    change: Parameters<NoticeStore['change']>[1],
  ): Promise<Undelivered | undefined> {
    const { apps, notifications, owners, store } = this.options;
    try {
      const statefulSet = apps.get(view.ref)?.statefulSet;
      if (!statefulSet || appUidOf(statefulSet) !== uid) return undefined;
      const to = {
        notifications,
        owners,
      };
      await notifyOwners(
        to,
        { view, statefulSet },
        notice,
        'verdict',
        change.incident,
      );
      if (notice.told === undefined) return undefined;
      const named = owners.of?.({ view, statefulSet }).join();
      const missing = await owners.missingOf?.({ view, statefulSet });
      return missing?.alertsGoTo === 'nobody'
        ? { notice, incident: change.incident, owners: named }
        : undefined;
    } catch (error) {
      const subject = { ref: view.ref, uid };
      await store.change(subject, {
        ...change,
        from: change.to,
        to: change.from,
      });
      throw error;
    }
  }

  #warn(error: Error): void {
    if (this.#isFailing) return;
    this.#isFailing = true;
    this.options.logger.warn(
      `Cannot notify app owners of status changes. ${adviceAfter(error)}`,
      error,
    );
  }
}

const ENABLED_KEY = 'statefulApps.notifications.enabled';

/** How long a problem must last before owners are notified, in milliseconds. `undefined` if notifications are disabled. */
export function readNotificationDelay(
  config: RootConfigService,
): number | undefined {
  if (config.getOptionalBoolean(ENABLED_KEY) === false) return undefined;
  return readDuration(config, 'notifications.delay').ms;
}

/**
 * Starts owner notifications unless the configuration disables them. Returns a
 * function that stops them.
 */
export async function startOwnerNotifications(options: {
  config: RootConfigService;
  apps: AppStore;
  store: NoticeStore;
  notifications: NotificationService;
  owners: Recipients;
  clock: Clock;
  logger: LoggerService;
}): Promise<() => void> {
  const delayMs = readNotificationDelay(options.config);
  if (delayMs === undefined) return () => {};
  const notifier = new OwnerNotifier({ ...options, delayMs });
  await notifier.start();
  return () => notifier.stop();
}
