import {
  FreshnessState,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import { distrustMissingSets } from './distrustMissingSets';
import { keepOtherEvents, NormalEventWatcher } from './NormalEventWatcher';
import { PodLookups } from './PodLookups';
import { PodSearch } from './PodSearch';
import { ALL_NAMESPACES, ReflectorStates } from './resourceFreshness';
import {
  ClusterStore,
  FreshnessScope,
  ReflectorOptions,
  ReflectorState,
} from './types';

/** The StatefulSet controller sets this label on every pod that it creates. */
const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

const LISTED: ReadonlySet<FreshnessState | undefined> = new Set([
  'live',
  'partial',
]);

type Options = Omit<
  ReflectorOptions,
  'resource' | 'endsWhenForbidden' | 'onState'
> & {
  store: ClusterStore;
  signal: AbortSignal;
  /** The current states of a resource's permanent watches. */
  statesOf: (resource: ResourceName) => ReflectorStates;
  /** Called when `states` changes for a namespace, or for all of them. */
  onStates: (namespace: string | undefined) => void;
  /** Called when a pod's lookup becomes overdue, or no longer is. */
  onOverdue: () => void;
};

/**
 * Makes the cost of a cluster follow its StatefulSets. Pods, events and
 * EndpointSlices grow with every workload, so their permanent watches have
 * selectors, and targeted requests read the rest where an app needs it.
 */
export class TargetedReads {
  readonly pods: PodSearch;
  readonly #options: Options;
  readonly #lookups: PodLookups;
  readonly #normalEvents: NormalEventWatcher;

  constructor(options: Options) {
    this.#options = options;
    this.pods = new PodSearch(options);
    this.#lookups = new PodLookups({
      ...options,
      read: (namespace, name) => this.pods.byName(namespace, name),
      onDoubt: ({ namespace }, isShown) => {
        options.onStates(namespace);
        if (isShown) options.onOverdue();
      },
    });
    this.#normalEvents = new NormalEventWatcher({
      ...options,
      mayWatchAll: () => options.statesOf('events').has(ALL_NAMESPACES),
      onState: options.onStates,
    });
  }

  /** How a resource's permanent watch differs from a plain one. */
  watchOptions(
    resource: ResourceName,
  ): Partial<Pick<ReflectorOptions, 'selectors' | 'apply' | 'confirm'>> {
    const { store, apply } = this.#options;
    switch (resource) {
      case 'pods':
        return {
          selectors: { labelSelector: POD_NAME_LABEL },
          apply: event => this.#lookups.apply(event),
          confirm: event => this.#lookups.confirm(event),
        };
      case 'statefulsets':
        return { confirm: distrustMissingSets(store, apply) };
      case 'events':
        return {
          selectors: { fieldSelector: 'type=Warning' },
          apply: event => apply(keepOtherEvents(event, store, true)),
        };
      case 'endpointslices':
        return {
          selectors: { labelSelector: 'service.kubernetes.io/headless' },
        };
      default:
        return {};
    }
  }

  /**
   * Starts the requests that the touched StatefulSets need, and returns whether
   * `states` may have changed. Call it before the apps are assessed.
   *
   * @param hasNewStates - A list may have finished, so all StatefulSets are checked.
   */
  update(touched: ReadonlySet<string>, hasNewStates: boolean): boolean {
    const { store } = this.#options;
    for (const uid of touched) {
      if (!store.get('statefulsets', uid)) this.#lookups.forget(uid);
    }
    const changed = hasNewStates
      ? [...store.all('statefulsets')]
      : [...touched].flatMap(uid => store.get('statefulsets', uid) ?? []);
    const sets = changed.filter(set => this.#isListed('pods', set.namespace));
    const hasLookups = this.#lookups.checkReplicas(sets);
    const hasWatches = this.#normalEvents.check(
      sets.filter(set => this.#isListed('events', set.namespace)),
      hasNewStates,
    );
    return hasLookups || hasWatches;
  }

  /** The states that count for a resource's freshness, besides those of its permanent watches. */
  states(
    resource: ResourceName,
    { namespace, ignoreReconnects }: FreshnessScope,
  ): ReflectorState[] {
    if (resource === 'events' && namespace !== undefined) {
      return [this.#normalEvents.state(namespace) ?? []].flat();
    }
    if (resource !== 'pods') return [];
    const unreadable = this.#lookups
      .unconfirmed(ignoreReconnects)
      .filter(pod => pod.namespace === (namespace ?? pod.namespace));
    const since = this.#options.clock.now();
    return unreadable.length ? [{ state: 'partial', since, unreadable }] : [];
  }

  async stop(): Promise<void> {
    this.#lookups.stop();
    await this.#normalEvents.stop();
  }

  #isListed(resource: ResourceName, namespace = ''): boolean {
    const states = this.#options.statesOf(resource);
    const watch = states.get(ALL_NAMESPACES) ?? states.get(namespace);
    return LISTED.has(watch?.state);
  }
}
