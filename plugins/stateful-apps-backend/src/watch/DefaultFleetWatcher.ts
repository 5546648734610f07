import { LoggerService } from '@backstage/backend-plugin-api';
import { Config } from '@backstage/config';
import { toError } from '@backstage/errors';
import {
  namespaceEntryType,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayCluster,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { isDeepStrictEqual } from 'node:util';
import { Clock, sleep } from '../lib/clock';
import { readNamespacesByCluster } from '../lib/config';
import {
  ClusterWatcherOptions,
  DefaultClusterWatcher,
} from './DefaultClusterWatcher';
import { RetryPolicy } from './RetryPolicy';
import {
  ClusterChange,
  FleetWatcher,
  Project,
  Random,
  WatchedCluster,
} from './types';
import { WatchFailure } from './WatchFailure';
import { readWatchScope, WatchScope } from './watchScope';

/** `statefulApps.clusters[].namespaces`, by cluster name. Drops patterns and invalid names, which the gateway reports. */
export function readNamespaces(
  config: Config,
): ReadonlyMap<string, readonly string[]> {
  const clusters = readNamespacesByCluster(
    config.getOptionalConfigArray('statefulApps.clusters'),
  );
  return new Map(
    [...clusters].map(([name, entries]) => [
      name,
      entries.filter(entry => namespaceEntryType(entry) === 'name'),
    ]),
  );
}

const RELIST_MS = 60_000;

export interface FleetWatcherOptions {
  gateway: Gateway;
  clock: Clock;
  logger: LoggerService;
  config: Config;
  random?: Random;
  project?: Project;
  watchTools?: ClusterWatcherOptions['watchTools'];
}

/** Watches the clusters of the gateway's list, and keeps up with that list. */
export class DefaultFleetWatcher implements FleetWatcher {
  readonly #options: FleetWatcherOptions;
  readonly #random: Random;
  readonly #namespaces: ReadonlyMap<string, readonly string[]>;
  readonly #scope?: WatchScope;
  readonly #clusters = new Map<string, WatchedCluster>();
  readonly #listeners = new Set<(change: ClusterChange) => void>();
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;
  #problem?: GatewayError;
  #listed = false;
  /** Includes the clusters that `statefulApps.watch` excludes. */
  #listedNames?: ReadonlySet<string>;

  private constructor(options: FleetWatcherOptions) {
    this.#options = options;
    this.#random = options.random ?? Math.random;
    this.#namespaces = readNamespaces(options.config);
    this.#scope = readWatchScope(options.config);
    this.#running = this.#run();
  }

  /** Starts watching. Reads `statefulApps.clusters` and `statefulApps.watch`. */
  static create(options: FleetWatcherOptions): DefaultFleetWatcher {
    return new DefaultFleetWatcher(options);
  }

  clusters(): ReadonlyMap<string, WatchedCluster> {
    return this.#clusters;
  }

  problem(): GatewayError | undefined {
    return this.#problem;
  }

  listed(): boolean {
    return this.#listed;
  }

  /** Whether the gateway's last list lacks this cluster. False before the first list. */
  isUnlisted(cluster: string): boolean {
    return this.#listedNames?.has(cluster) === false;
  }

  subscribe(listener: (change: ClusterChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    const watchers = [...this.#clusters.values()].map(({ watcher }) =>
      watcher?.stop(),
    );
    await Promise.all([this.#running, ...watchers]);
  }

  async #run(): Promise<void> {
    const { gateway, clock, logger } = this.#options;
    const { signal } = this.#stop;
    const retry = new RetryPolicy(this.#random);
    while (!signal.aborted) {
      let wait = RELIST_MS;
      try {
        const clusters = await gateway.listClusters({ signal });
        if (signal.aborted) return;
        retry.succeeded();
        this.#listedNames = new Set(clusters.map(({ name }) => name));
        this.#take(clusters.flatMap(cluster => this.#inScope(cluster) ?? []));
      } catch (error) {
        if (signal.aborted) return;
        const problem =
          error instanceof GatewayError
            ? error
            : new GatewayError('malformed', String(error), { cause: error });
        wait = retry.failed(WatchFailure.from(problem, 'list'));
        if (problem.message !== this.#problem?.message) {
          logger.warn(`Cannot list clusters. ${problem.message}`);
          this.#problem = problem;
          this.#emit({ type: 'clusters' });
        }
      }
      await sleep(clock, wait, signal);
    }
  }

  #inScope(cluster: GatewayCluster): GatewayCluster | undefined {
    if (this.#scope && !this.#scope.has(cluster.name)) return undefined;
    if (this.#scope?.get(cluster.name)?.length !== 0) return cluster;
    const message = `statefulApps.watch.clusters names no valid namespace for cluster ${cluster.name}. List exact names, or remove namespaces to watch all of them.`;
    return { ...cluster, readable: false, message };
  }

  #take(list: GatewayCluster[]): void {
    let hasChanged = !this.#listed || this.#problem !== undefined;
    this.#listed = true;
    this.#problem = undefined;
    const names = new Set(list.map(({ name }) => name));
    for (const [name, { watcher }] of this.#clusters) {
      if (names.has(name)) continue;
      this.#clusters.delete(name);
      this.#end(watcher);
      hasChanged = true;
    }
    for (const cluster of list) {
      const known = this.#clusters.get(cluster.name);
      if (known && isDeepStrictEqual(known.cluster, cluster)) continue;
      hasChanged = true;
      if (!cluster.readable) this.#end(known?.watcher);
      this.#clusters.set(cluster.name, {
        cluster,
        watcher: cluster.readable
          ? (known?.watcher ?? this.#start(cluster))
          : undefined,
      });
    }
    if (hasChanged) this.#emit({ type: 'clusters' });
  }

  #start({ name }: GatewayCluster): DefaultClusterWatcher {
    const only = this.#scope?.get(name);
    return DefaultClusterWatcher.create({
      ...this.#options,
      cluster: name,
      namespaces: only ?? this.#namespaces.get(name) ?? [],
      isLimited: only !== undefined,
      project: this.#options.project ?? projectObject,
      random: this.#random,
      onChange: change => this.#emit(change),
    });
  }

  /**
   * Stops a watcher without waiting for its requests. It reports no more
   * changes.
   */
  #end(watcher: WatchedCluster['watcher']): void {
    watcher?.stop().catch(error => {
      this.#options.logger.error(
        `The watches of cluster ${watcher.cluster} did not stop cleanly`,
        error,
      );
    });
  }

  #emit(change: ClusterChange): void {
    for (const listener of this.#listeners) {
      try {
        listener(change);
      } catch (error) {
        this.#options.logger.error(
          `Failed to process a change of ${change.type}`,
          toError(error),
        );
      }
    }
  }
}
