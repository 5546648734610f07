import { LoggerService } from '@backstage/backend-plugin-api';
import {
  ResourceFreshness,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import {
  PodFacts,
  RESOURCE_NAMES,
  RESOURCES,
  SnapshotContentFacts,
  SnapshotInputs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { PodQuery } from '@stateful-apps/engine/apps';
import { Clock, sleep } from '../lib/clock';
import { ApiServerHealthCheck } from './ApiServerHealthCheck';
import {
  ALL_NAMESPACES,
  ReflectorStates,
  resourceFreshness,
} from './resourceFreshness';
import { ResourceWatcher } from './ResourceWatcher';
import { SnapshotWatches } from './SnapshotWatches';
import { applyEvent } from './store/applyEvent';
import { DefaultClusterStore } from './store/DefaultClusterStore';
import { TargetedReads } from './TargetedReads';
import { ToolWatchOptions } from './OptionalWatches';
import {
  ClusterChange,
  ClusterStore,
  ClusterWatcher,
  FreshnessScope,
  Project,
  Random,
  ReflectorOptions,
  StoreEvent,
  ToolLookup,
  WatchCounters,
  WatchedFreshness,
} from './types';

/**
 * Logs one line for resources with the same change, because an outage affects
 * all of them.
 */
function logFreshness(
  logger: LoggerService,
  cluster: string,
  changed: readonly ResourceFreshness[],
): void {
  const groups = new Map<string, ResourceFreshness[]>();
  for (const freshness of changed) {
    const key = `${freshness.state} ${freshness.message ?? ''}`;
    groups.set(key, [...(groups.get(key) ?? []), freshness]);
  }
  for (const group of groups.values()) {
    const [{ state, message }] = group;
    const names = [...new Set(group.map(({ resource }) => resource))];
    const text = `Cluster ${cluster}: ${names.join(', ')}: ${state}`;
    if (state === 'live' || state === 'loading') logger.info(text);
    else logger.warn(`${text}. ${message ?? ''}`);
  }
}

/** Changes within this time are reported together. */
const BATCH_MS = 20;

/** Watches start spread over this time, StatefulSets and pods first. */
const START_SPREAD_MS = 500;
const FIRST: ReadonlySet<ResourceName> = new Set(['statefulsets', 'pods']);

/** Requests can name any namespace, so the freshness cache needs a limit. */
const MAX_CACHED = 2_000;

export interface ClusterWatcherOptions {
  gateway: Gateway;
  cluster: string;
  /** Watched one by one if cluster-wide access is forbidden. */
  namespaces: readonly string[];
  /** Watches only `namespaces`, even with cluster-wide access. */
  isLimited?: boolean;
  /** Default: no other backup tool is read. */
  watchTools?: (options: ToolWatchOptions) => ToolLookup;
  project: Project;
  clock: Clock;
  random: Random;
  logger: LoggerService;
  onChange: (change: ClusterChange) => void;
}

type SharedOptions = ClusterWatcherOptions &
  Pick<ReflectorOptions, 'counters' | 'apply' | 'onResponse' | 'onSkipped'> & {
    store: ClusterStore;
  };

/** Watches every resource of one cluster into one store. */
export class DefaultClusterWatcher implements ClusterWatcher {
  readonly tools?: ToolLookup;
  readonly #options: ClusterWatcherOptions;
  readonly #store = new DefaultClusterStore();
  readonly #states = new Map<ResourceName, ReflectorStates>();
  /** Results of `freshness` by scope, because every assessment calls it. */
  readonly #cache = new Map<string, WatchedFreshness[]>();
  /** The last displayed state and message of each resource. */
  readonly #shown = new Map<ResourceName, string>();
  readonly #counters = new Map<ResourceName, WatchCounters>();
  readonly #stop = new AbortController();
  readonly #healthCheck: ApiServerHealthCheck;
  readonly #targeted: TargetedReads;
  readonly #snapshots: SnapshotWatches;
  readonly #running: Promise<unknown>;
  #touched = new Set<string>();
  #toLog: WatchedFreshness[] = [];
  #hasNewStates = false;
  #cancelFlush?: () => void;

  private constructor(options: ClusterWatcherOptions) {
    this.#options = options;
    const { gateway, cluster, clock } = options;
    this.#healthCheck = new ApiServerHealthCheck(gateway, cluster, clock);
    const loading = { state: 'loading' as const, since: clock.now() };
    for (const resource of RESOURCE_NAMES) {
      this.#states.set(resource, new Map([[ALL_NAMESPACES, loading]]));
    }
    for (const { name } of Object.values(RESOURCES)) {
      this.#counters.set(name, {
        lists: 0,
        watches: 0,
        skippedObjects: 0,
        skippedLines: 0,
        backwards: 0,
        stalls: 0,
        failures: 0,
      });
    }
    this.#targeted = new TargetedReads({
      ...this.#reflectorOptions('events'),
      signal: this.#stop.signal,
      statesOf: resource => this.#states.get(resource)!,
      onStates: namespace => this.#touchAll(namespace),
      onOverdue: () => this.#noteShownState('pods'),
    });
    const optional = {
      cluster,
      store: this.#store,
      signal: this.#stop.signal,
      optionsOf: (resource: ResourceName) => ({
        ...this.#reflectorOptions(resource),
        isLimited: options.isLimited ?? false,
      }),
    };
    this.#snapshots = new SnapshotWatches({
      ...optional,
      onChange: () => this.#touchAll(undefined),
    });
    this.tools = options.watchTools?.({
      ...optional,
      touch: uids => (uids ? this.#touch(uids) : this.#touchAll(undefined)),
    });
    this.#running = Promise.all([
      ...RESOURCE_NAMES.map(name => this.#watch(name)),
      this.#healthCheck.run(this.#stop.signal),
    ]);
  }

  /** Starts watching. */
  static create(options: ClusterWatcherOptions): DefaultClusterWatcher {
    return new DefaultClusterWatcher(options);
  }

  get cluster(): string {
    return this.#options.cluster;
  }

  get store(): ClusterStore {
    return this.#store;
  }

  freshness(scope: FreshnessScope = {}): WatchedFreshness[] {
    const key = `${Boolean(scope.ignoreReconnects)} ${this.#cacheKey(scope)}`;
    let freshness = this.#cache.get(key);
    if (!freshness) {
      freshness = [...this.#states].map(([resource, states]) =>
        resourceFreshness(resource, states, scope, {
          isLimited: this.#options.isLimited,
          others: this.#targeted.states(resource, scope),
        }),
      );
      if (this.#cache.size >= MAX_CACHED) this.#cache.clear();
      this.#cache.set(key, freshness);
    }
    return [...freshness];
  }

  namespaces(): string[] {
    const isNarrow = [...this.#states.values()].some(
      states => !states.has(ALL_NAMESPACES),
    );
    return isNarrow ? [...this.#options.namespaces] : [];
  }

  samplePods(query: PodQuery): Promise<PodFacts[]> {
    return this.#targeted.pods.sample(query, this.namespaces());
  }

  findPod(namespace: string, name: string): Promise<PodFacts | undefined> {
    return this.#targeted.pods.byName(namespace, name);
  }

  snapshots(set: StatefulSetFacts): SnapshotInputs | undefined {
    return this.#snapshots.of(set);
  }

  watchSnapshots(): void {
    this.#snapshots.start();
  }

  knowsSnapshots(namespace: string): boolean {
    return this.#snapshots.isKnown(namespace);
  }

  knowsContents(namespace: string): boolean {
    return this.#snapshots.knowsContents(namespace);
  }

  takeDestroyedContents(): SnapshotContentFacts[] {
    return this.#snapshots.takeDestroyed();
  }

  answeredAt(): string {
    return toInstant(this.#healthCheck.answeredAt);
  }

  counters(resource: ResourceName): Readonly<WatchCounters> {
    return this.#counters.get(resource)!;
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    this.#cancelFlush?.();
    await Promise.all([
      this.#running,
      this.#targeted.stop(),
      this.#snapshots.ended(),
      this.tools?.ended(),
    ]);
  }

  /** Namespaces that only the cluster-wide watches cover share one entry. */
  #cacheKey(scope: FreshnessScope): string {
    if (scope.namespace === undefined) return '*';
    for (const [resource, states] of this.#states) {
      const hasOwnState =
        !states.has(ALL_NAMESPACES) ||
        this.#targeted.states(resource, scope).length > 0;
      if (hasOwnState) return `in ${scope.namespace}`;
    }
    return '';
  }

  async #watch(resource: ResourceName): Promise<void> {
    const { clock, random, isLimited = false } = this.#options;
    const { signal } = this.#stop;
    if (!FIRST.has(resource)) {
      await sleep(clock, random() * START_SPREAD_MS, signal);
    }
    await new ResourceWatcher({
      ...this.#reflectorOptions(resource),
      ...this.#targeted.watchOptions(resource),
      resource,
      isLimited,
      onStates: states => this.#setStates(resource, states),
    }).run(signal);
  }

  #reflectorOptions(resource: ResourceName): SharedOptions {
    const { logger, cluster } = this.#options;
    const counters = this.#counters.get(resource)!;
    return {
      ...this.#options,
      counters,
      store: this.#store,
      apply: event => this.#apply(event),
      onResponse: () => this.#healthCheck.recordResponse(),
      onSkipped: why => {
        // Warn only once, so that a stream of invalid lines does not flood the
        // log.
        const isFirst = counters.skippedObjects + counters.skippedLines === 1;
        logger[isFirst ? 'warn' : 'debug'](
          `Skipped an item of ${resource} in cluster ${cluster}: ${why}`,
        );
      },
    };
  }

  #apply(event: StoreEvent): void {
    const { cluster, onChange } = this.#options;
    const progressed = new Set<string>();
    this.tools?.observe(event);
    this.#snapshots.note(event);
    this.#touch(applyEvent(this.#store, event, progressed));
    if (progressed.size > 0)
      onChange({ type: 'progress', cluster, touched: progressed });
  }

  #touch(uids: Iterable<string>): void {
    for (const uid of uids) this.#touched.add(uid);
    if (this.#touched.size > 0) this.#flushSoon();
  }

  /** Reassesses the apps of one namespace, or of all, because their freshness changed. */
  #touchAll(namespace: string | undefined): void {
    const sets =
      namespace === undefined
        ? this.#store.all('statefulsets')
        : this.#store.indexes.setsByNamespace.get(namespace);
    for (const { uid } of sets) this.#touched.add(uid);
    this.#cache.clear();
    this.#flushSoon();
  }

  #setStates(resource: ResourceName, states: ReflectorStates): void {
    this.#states.set(resource, states);
    this.#cache.clear();
    this.#noteShownState(resource);
    this.#hasNewStates = true;
    this.#flushSoon();
  }

  /** Reports and logs a resource's displayed state if it has changed. */
  #noteShownState(resource: ResourceName): void {
    const shown = this.freshness({ ignoreReconnects: true }).find(
      freshness => freshness.resource === resource,
    )!;
    const text = `${shown.state} ${shown.message ?? ''}`.trim();
    const before = this.#shown.get(resource) ?? 'loading';
    if (text === before) return;
    this.#shown.set(resource, text);
    // The message of a partial resource changes with each object.
    if (shown.state !== 'partial' || !before.startsWith('partial'))
      this.#toLog.push(shown);
    this.#hasNewStates = true;
  }

  #flushSoon(): void {
    if (this.#stop.signal.aborted) return;
    this.#cancelFlush ??= this.#options.clock.after(BATCH_MS, () => {
      this.#cancelFlush = undefined;
      this.#flush();
    });
  }

  #flush(): void {
    const { cluster, onChange, logger } = this.#options;
    const touched = this.#touched;
    this.#touched = new Set();
    if (this.#targeted.update(touched, this.#hasNewStates)) this.#cache.clear();
    if (touched.size > 0) onChange({ type: 'objects', cluster, touched });
    if (this.#hasNewStates) {
      this.#hasNewStates = false;
      logFreshness(logger, cluster, this.#toLog.splice(0));
      onChange({ type: 'freshness', cluster });
    }
  }
}

function toInstant(ms: number): string {
  return new Date(ms).toISOString();
}
