import { RootConfigService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { recoveryNotice } from '@stateful-apps/engine/history';
import { nextNotice, Notice } from '@stateful-apps/engine/notifications';
import { MAX_ENTRIES, TimelineStore } from '../history/timeline/TimelineStore';
import { Clock, isoTime } from '../lib/clock';
import { readDuration } from '../lib/durationSettings';
import { AppRecord, AppStore } from '../status/AppStore';
import { Delivery, parseDelivery, RECHECK_MS, withDelivery } from './delivery';
import { adviceAfter, retryDelayMs } from './failures';
import { NoticeStore, OpenNotice, SentNotice } from './NoticeStore';
import { hasRecipients, notifyOwners, Sender } from './notifyOwners';

/** An owner that comes from the catalog appears without a change of the app. */
const UNOWNED_MS = 15_000;

interface Options extends Sender {
  apps: AppStore;
  store: NoticeStore;
  timelines?: Pick<TimelineStore, 'list'>;
  clock: Clock;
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
  /** When the recipients of a pending alert are next resolved, by `Clock.elapsed`. */
  recheckAt?: number;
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
    private readonly options: Options & {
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
    const { told, pending } = parseDelivery(app.told);
    const facts = { ...app, told, now: isoTime(clock), delayMs };
    const news = nextNotice(facts);
    const isRecheck = pending && !news.notice && news.againMs === undefined;
    // The alert that the app would send now, had it sent none.
    const { notice, againMs } = isRecheck
      ? nextNotice({ ...facts, told: undefined, wasKnown: true })
      : news;
    if (!notice) {
      app.retry = undefined;
      if (againMs !== undefined) this.#scheduleCheck(app, againMs);
      return;
    }
    const record = apps.get(app.view.ref);
    const dueAt = Math.max(
      app.retry?.at ?? -Infinity,
      (isRecheck && app.recheckAt) || -Infinity,
    );
    const waitMs = dueAt - clock.elapsed();
    if (waitMs > 0) this.#scheduleCheck(app, waitMs);
    // A recovery is also due to former recipients.
    else if (!record || (notice.told && !hasRecipients(owners, record)))
      this.#scheduleCheck(app, UNOWNED_MS);
    else
      void this.#notify(app, record, notice, isRecheck ? pending : undefined);
  }

  #scheduleCheck(app: WatchedApp, delayMs: number): void {
    app.cancel = this.options.clock.after(delayMs, () => this.#check(app));
  }

  async #notify(
    app: WatchedApp,
    record: AppRecord,
    notice: Notice,
    pending: Delivery | undefined,
  ): Promise<void> {
    const { clock, store } = this.options;
    const subject = { ref: app.view.ref, uid: app.uid };
    const at = isoTime(clock);
    const stored = (delivery: Delivery | undefined): SentNotice =>
      !delivery || delivery === pending
        ? app.told
        : notice.told && withDelivery(notice.told, delivery);
    app.isBusy = true;
    try {
      const incident =
        app.told === undefined ? at : await store.incidentOf(subject);
      const isRecovery = notice.told === undefined;
      await notifyOwners(this.options, record, {
        notice: isRecovery
          ? await this.#recovery(app, record, notice, incident)
          : notice,
        isRecovery,
        topic: 'verdict',
        incident,
        pending,
        swap: (from, to) =>
          store.change(subject, {
            from: stored(from),
            to: stored(to),
            at,
            incident,
          }),
      });
      app.told = await store.find(subject);
      this.#isFailing = false;
      app.retry = undefined;
      app.recheckAt = clock.elapsed() + RECHECK_MS;
    } catch (error) {
      this.#warn(error as Error);
      const failures = (app.retry?.failures ?? 0) + 1;
      app.retry = { failures, at: clock.elapsed() + retryDelayMs(failures) };
    }
    app.isBusy = false;
    this.#check(app);
  }

  async #recovery(
    { told: stored }: WatchedApp,
    { view, statefulSet: set }: AppRecord,
    notice: Notice,
    alertedAt: string | undefined,
  ): Promise<Notice> {
    const { told = '' } = parseDelivery(stored);
    const { items: timeline = [] } =
      (await this.options.timelines?.list(view.ref, { limit: MAX_ENTRIES })) ??
      {};
    return recoveryNotice(notice, { told, alertedAt, timeline, set });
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
  return readDuration(config, 'notifications.delay');
}

/**
 * Starts owner notifications unless the configuration disables them. Returns a
 * function that stops them.
 */
export async function startOwnerNotifications(
  options: Options & { config: RootConfigService },
): Promise<() => void> {
  const delayMs = readNotificationDelay(options.config);
  if (delayMs === undefined) return () => {};
  const notifier = new OwnerNotifier({ ...options, delayMs });
  await notifier.start();
  return () => notifier.stop();
}
