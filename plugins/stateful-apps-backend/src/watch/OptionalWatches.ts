import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { ALL_NAMESPACES, ReflectorStates } from './resourceFreshness';
import { ResourceWatcher, ResourceWatcherOptions } from './ResourceWatcher';
import { DefaultClusterStore } from './store/DefaultClusterStore';
import { ReflectorState } from './types';

/** Newly installed CRDs or permissions show up within this time. */
const UNAVAILABLE_MS = 10 * 60_000;

export interface OptionalWatchOptions {
  signal: AbortSignal;
  optionsOf(
    resource: ResourceName,
  ): Omit<ResourceWatcherOptions, 'resource' | 'onStates'>;
}

/** What a cluster's watcher gives the watches of other backup tools. */
export interface ToolWatchOptions extends OptionalWatchOptions {
  cluster: string;
  store: DefaultClusterStore;
  /** Reassesses these StatefulSets, or all. */
  touch(uids?: string[]): void;
}

/** Watches that start on first use. A cluster can lack their resources or permissions, which is not logged. */
export class OptionalWatches {
  readonly #states = new Map<ResourceName, ReflectorStates>();
  readonly #running = new Map<ResourceName, Promise<void>>();

  constructor(
    private readonly options: OptionalWatchOptions & {
      onStates(resource: ResourceName): void;
    },
  ) {}

  /** Whether the resource is live in any namespace. Starts no watch. */
  isLive(resource: ResourceName): boolean {
    const states = this.#states.get(resource)?.values() ?? [];
    return [...states].some(it => it.state === 'live');
  }

  /** Starts the watch. `undefined` until it reports. */
  stateOf(
    resource: ResourceName,
    namespace = ALL_NAMESPACES,
  ): ReflectorState | undefined {
    const { optionsOf, signal, onStates } = this.options;
    if (!this.#running.has(resource)) {
      const watcher = new ResourceWatcher({
        ...optionsOf(resource),
        resource,
        unavailableMs: UNAVAILABLE_MS,
        onStates: states => {
          this.#states.set(resource, states);
          onStates(resource);
        },
      });
      // `run` can report at once, and its listener can ask again.
      this.#running.set(resource, Promise.resolve());
      this.#running.set(resource, watcher.run(signal));
    }
    const states = this.#states.get(resource);
    if (!states) return undefined;
    const state = states.get(ALL_NAMESPACES) ?? states.get(namespace);
    // Without cluster-wide access, only the listed namespaces are watched.
    return state?.beforeReconnect ?? state ?? { state: 'forbidden', since: 0 };
  }

  /** Resolves once the watches have ended. */
  ended(): Promise<unknown> {
    return Promise.all(this.#running.values());
  }
}
