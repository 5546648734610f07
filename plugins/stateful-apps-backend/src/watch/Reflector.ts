import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { RESOURCES } from '@stateful-apps/backstage-plugin-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { sleep } from '../lib/clock';
import { nextTurn } from '../lib/nextTurn';
import { GatewayWatcher } from './GatewayWatcher';
import { PageReader } from './PageReader';
import { RetryPolicy } from './RetryPolicy';
import { ReflectorOptions, ReflectorState, StoreEvent } from './types';
import { describeUnreadable, UnreadableObjects } from './UnreadableObjects';
import { VersionGuard } from './VersionGuard';
import { uidOf, WatchEvent, WatchEventError } from './watchEvents';
import { describeFailure, WatchFailure } from './WatchFailure';

/** Bookmarks come about every 60 s; without a line in this time the stream may be dead. */
const STALL_MS = 90_000;

/**
 * Watches on events bypass the API server's cache and get no bookmarks. Silence
 * is normal for them, up to the longest `timeoutSeconds`.
 */
const EVENTS_STALL_MS = 660_000;

/** etcd keeps five minutes of history, so an older version cannot be resumed. */
const RESUMABLE_MS = 240_000;

/** API servers open a watch at once. One that takes longer after a stall confirms it. */
const REOPEN_MS = 5_000;

/** The minimum `timeoutSeconds` of a watch, so that none hangs indefinitely. */
const MIN_WATCH_S = 300;
const WATCH_SPREAD_S = 300;

/** A watch that lived this long proves that the last failure is over. */
const HEALTHY_MS = 10_000;

/** How long a stable watch may take to reconnect before statuses change. */
const RECONNECT_MS = 5_000;

/** A working API server never closes a watch this soon. */
const SHORT_MS = 1_000;

/** How many objects are processed before yielding to the event loop. */
const SLICE = 25;
/** Every app waits for the pods, which are the longest list. With equal turns, it would end long after the others. */
const POD_SLICE = 150;

/** Minimum time between relists that are caused by unreadable events. */
const RELIST_MS = 60_000;

/**
 * Events without an object and PodDisruptionBudgets without a selector are
 * valid, and affect no app.
 */
const MAY_BE_USELESS: ReadonlySet<ResourceName> = new Set([
  'events',
  'poddisruptionbudgets',
]);

/**
 * Keeps one resource in sync with the API server: lists it, watches it, and
 * relists only if changes may have been missed. It has one request open at a
 * time and retries indefinitely.
 */
export class Reflector {
  readonly #options: ReflectorOptions;
  readonly #watcher: GatewayWatcher;
  readonly #pages: PageReader;
  readonly #version: VersionGuard;
  readonly #retry: RetryPolicy;
  #state: ReflectorState;
  #mustList = true;
  #listedAt?: number;
  /** When a list or an event last gave a resource version. */
  #versionAt = 0;
  /** The last activity before a stall, until a new watch opens. */
  #stalledSince?: number;
  readonly #unreadable = new UnreadableObjects();
  #cancelStale = () => {};
  /** The last watch lived for `HEALTHY_MS`. A flapping one gets no grace period. */
  #wasStable = false;

  constructor(options: ReflectorOptions) {
    const { gateway, cluster, resource, namespace, selectors } = options;
    const { clock, random } = options;
    this.#options = options;
    this.#watcher = new GatewayWatcher(gateway);
    this.#pages = new PageReader(
      gateway,
      cluster,
      resource,
      namespace,
      selectors,
    );
    this.#version = new VersionGuard(clock);
    this.#retry = new RetryPolicy(random, options.unavailableMs);
    this.#state = { state: 'loading', since: clock.now() };
  }

  /** Runs until the signal aborts; with `endsWhenForbidden` also until listing is forbidden. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    await this.#run(signal);
    this.#cancelStale();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { endsWhenForbidden, clock, counters, resource } = this.#options;
    while (!signal.aborted) {
      try {
        this.#mustList ||=
          resource === 'events' && clock.now() - this.#versionAt > RESUMABLE_MS;
        if (this.#mustList) await this.#list(signal);
        // A list can complete despite an abort, which the watch would then miss.
        if (!signal.aborted) await this.#watch(signal);
      } catch (error) {
        if (signal.aborted) return;
        const failure = WatchFailure.from(error, 'watch');
        const { reason, verb } = failure;
        counters.failures += 1;
        if (reason === 'backwards') counters.backwards += 1;
        if (reason === 'backwards' || reason === 'gone') this.#mustList = true;
        if (endsWhenForbidden && reason === 'forbidden' && verb === 'list') {
          return;
        }
        // Only a forbidden list shows that cluster-wide access was revoked.
        if (endsWhenForbidden && reason === 'forbidden') {
          this.#mustList ||= this.#state.state !== 'forbidden';
        }
        const wasStable = this.#wasStable;
        this.#wasStable = false;
        this.#describe(failure, wasStable);
        // Load balancers cut idle connections; the next one usually works.
        if (wasStable && reason === 'unreachable') continue;
        await sleep(clock, this.#retry.failed(failure), signal);
      }
    }
  }

  async #list(signal: AbortSignal): Promise<void> {
    const { counters, resource, namespace, clock } = this.#options;
    const { apply, confirm = apply } = this.#options;
    counters.lists += 1;
    const slice = resource === 'pods' ? POD_SLICE : SLICE;
    const uids = new Set<string>();
    let version: string | undefined;
    this.#unreadable.clear();
    try {
      for await (const page of this.#pages.pages(signal)) {
        version ??= this.#firstVersion(page.resourceVersion);
        for (const [index, item] of page.items.entries()) {
          this.#upsert(item);
          const uid = uidOf(item);
          if (uid) uids.add(uid);
          if (index % slice === slice - 1) await nextTurn();
        }
      }
    } catch (error) {
      throw WatchFailure.from(error, 'list');
    }
    confirm({ type: 'retain', resource, uids, namespace });
    this.#version.reset(version);
    this.#mustList = false;
    this.#listedAt = clock.now();
    this.#versionAt = clock.now();
  }

  #firstVersion(version: string): string {
    if (this.#version.check(version) === 'set-back') {
      // The stored objects have higher versions, so they would never be
      // replaced.
      const { resource, namespace } = this.#options;
      this.#options.apply({
        type: 'retain',
        resource,
        namespace,
        uids: new Set(),
      });
    }
    return version;
  }

  async #watch(signal: AbortSignal): Promise<void> {
    const { clock, counters, resource } = this.#options;
    const stallMs = resource === 'events' ? EVENTS_STALL_MS : STALL_MS;
    const watch = new AbortController();
    const end = () => watch.abort();
    signal.addEventListener('abort', end);
    const startedAt = clock.now();
    let openedAt: number | undefined;
    let lastActivityAt = startedAt;
    let lines = 0;
    let hasStalled = false;
    let cancelStall = () => {};
    let cancelRelist: (() => void) | undefined;
    const recordActivity = () => {
      lastActivityAt = clock.now();
      cancelStall();
      cancelStall = clock.after(stallMs, () => {
        hasStalled = true;
        end();
      });
    };
    const onOpen = () => {
      openedAt = clock.now();
      this.#wasStable = false;
      this.#options.onResponse();
      this.#cancelStale();
      this.#stalledSince = undefined;
      this.#setLive();
    };
    counters.watches += 1;
    try {
      recordActivity();
      for await (const event of this.#events(watch.signal, onOpen)) {
        recordActivity();
        // An error can come from the gateway, or from the abort of a silent watch.
        if (event.type !== 'ERROR') this.#options.onResponse();
        lines += 1;
        // A Backup of all apps sends thousands of records at once.
        if (lines % POD_SLICE === 0) await nextTurn();
        if (event.type !== 'ERROR') this.#versionAt = clock.now();
        if (this.#take(event) === 'lost' && !cancelRelist) {
          const wait = (this.#listedAt ?? 0) + RELIST_MS - clock.now();
          cancelRelist = clock.after(Math.max(0, wait), () => {
            this.#mustList = true;
            end();
          });
        }
      }
    } finally {
      signal.removeEventListener('abort', end);
      cancelStall();
      cancelRelist?.();
      if (openedAt !== undefined && clock.now() - openedAt >= HEALTHY_MS) {
        this.#retry.succeeded();
        this.#wasStable = true;
      }
    }
    if (signal.aborted || this.#mustList) return;
    if (hasStalled) {
      // Some API servers send no bookmarks while nothing is written. Only a
      // list distinguishes that from a blocked stream.
      if (lines === 0) this.#mustList = true;
      this.#markStale(lastActivityAt);
      return;
    }
    if (clock.now() - startedAt < SHORT_MS) {
      throw new WatchFailure(
        'short',
        'watch',
        'The API server closes the watch as soon as it opens.',
      );
    }
  }

  /** Marks the data as stale since `since`, unless a new watch opens soon. */
  #markStale(since: number): void {
    const { clock, counters } = this.#options;
    counters.stalls += 1;
    this.#stalledSince = since;
    this.#wasStable = false;
    this.#cancelStale();
    this.#cancelStale = clock.after(REOPEN_MS, () =>
      this.#setState(
        {
          state: 'stale',
          message:
            'The API server has stopped sending watch events, including bookmarks. Showing the last known data.',
        },
        since,
      ),
    );
  }

  #events(signal: AbortSignal, onOpen: () => void) {
    const { cluster, resource, namespace, random } = this.#options;
    const { group, version } = RESOURCES[resource];
    return this.#watcher.watchResource(
      {
        clusterDetails: { name: cluster },
        group,
        apiVersion: version,
        plural: resource,
      },
      {
        ...this.#options.selectors,
        namespace,
        resourceVersion: this.#version.newest,
        timeoutSeconds:
          MIN_WATCH_S + Math.floor(random() * (WATCH_SPREAD_S + 1)),
        allowWatchBookmarks: true,
        signal,
        onOpen,
      },
    );
  }

  /** Applies an event. Returns `lost` if a change could not be read. */
  #take(event: WatchEvent): 'lost' | undefined {
    if (event.type === 'ERROR') return this.#takeError(event.error);
    const { resource, apply, confirm = apply } = this.#options;
    const { type, object, resourceVersion } = event;
    if (resourceVersion) this.#version.advance(resourceVersion);
    if (type === 'BOOKMARK') return undefined;
    const uid = uidOf(object);
    if (!uid) return this.#skipLine('An event has an object without a UID.');
    const hadUnreadable = !this.#unreadable.isEmpty;
    if (type === 'DELETED') {
      this.#unreadable.remove(uid);
      confirm({ type: 'delete', resource, uid });
    } else this.#upsert(object);
    if (hadUnreadable || !this.#unreadable.isEmpty) this.#setLive();
    return undefined;
  }

  #takeError(error: WatchEventError): 'lost' {
    if (!error.ends) return this.#skipLine(error.message);
    throw new WatchFailure(error.reason, 'watch', error.message, {
      retryAfterMs: error.retryAfterMs,
    });
  }

  #skipLine(why: string): 'lost' {
    this.#options.counters.skippedLines += 1;
    this.#options.onSkipped(why);
    return 'lost';
  }

  #upsert(raw: unknown): void {
    const { resource, project } = this.#options;
    try {
      const facts = project(resource, raw);
      if (facts) {
        this.#unreadable.remove(facts.uid);
        this.#options.apply({ type: 'upsert', resource, facts } as StoreEvent);
      } else {
        this.#skipObject(raw, 'required fields are missing');
      }
    } catch (error) {
      this.#skipObject(raw, String(error));
    }
  }

  /** Also removes the stored version of the object, which is now outdated. */
  #skipObject(raw: unknown, why: string): void {
    const { counters, onSkipped, apply, resource } = this.#options;
    counters.skippedObjects += 1;
    onSkipped(`An object cannot be read: ${why}`);
    if (!MAY_BE_USELESS.has(resource)) this.#unreadable.add(raw, why);
    const uid = uidOf(raw);
    if (uid) apply({ type: 'delete', resource, uid });
  }

  #setLive(): void {
    if (this.#unreadable.isEmpty) {
      this.#setState({ state: 'live' });
      return;
    }
    const unreadable = this.#unreadable.list();
    const message = describeUnreadable(this.#options.resource, unreadable);
    this.#setState({ state: 'partial', message, unreadable });
  }

  #describe(failure: WatchFailure, wasStable: boolean): void {
    const { clock } = this.#options;
    const wasListed = this.#listedAt !== undefined;
    const next = describeFailure(failure, this.#options, wasListed);
    if (next.state === 'stale' && wasStable) {
      next.beforeReconnect = this.#state;
      this.#cancelStale();
      this.#cancelStale = clock.after(RECONNECT_MS, () => {
        const { beforeReconnect, since, ...state } = this.#state;
        this.#setState(state);
      });
    } else if (next.state === 'stale' && this.#state.beforeReconnect) {
      next.beforeReconnect = this.#state.beforeReconnect;
    }
    this.#setState(next, this.#stalledSince ?? clock.now());
  }

  #setState(
    next: Omit<ReflectorState, 'since'>,
    since = this.#options.clock.now(),
  ): void {
    const { since: lastSince, ...last } = this.#state;
    if (isDeepStrictEqual(last, next)) return;
    this.#state = {
      ...next,
      since: last.state === next.state ? lastSince : since,
    };
    this.#options.onState(this.#state);
  }
}
