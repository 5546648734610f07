import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  grantFix,
  namedClaims,
  SnapshotInputs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { NO_SNAPSHOT_CRDS } from '@stateful-apps/engine/status';
import { withContent } from './imports';
import { ALL_NAMESPACES, ReflectorStates } from './resourceFreshness';
import { ResourceWatcher, ResourceWatcherOptions } from './ResourceWatcher';
import { ClusterStore, ReflectorState } from './types';

/** Newly installed CRDs or permissions show up within this time. */
const UNAVAILABLE_MS = 10 * 60_000;

function isLive(states: ReflectorStates | undefined): boolean {
  return [...(states?.values() ?? [])].some(it => it.state === 'live');
}

interface Options {
  cluster: string;
  store: ClusterStore;
  signal: AbortSignal;
  optionsOf(
    resource: ResourceName,
  ): Omit<ResourceWatcherOptions, 'resource' | 'onStates'>;
  onChange(): void;
}

/**
 * The watches on VolumeSnapshots, their classes and their contents. Many clusters
 * lack them, so they are kept out of the freshness that statuses depend on.
 */
export class SnapshotWatches {
  readonly #states = new Map<ResourceName, ReflectorStates>();
  readonly #running = new Map<ResourceName, Promise<void>>();
  #isStarted = false;

  constructor(private readonly options: Options) {}

  /** The first app with a PVC starts the watches. */
  of(set: StatefulSetFacts): SnapshotInputs | undefined {
    if (set.claimTemplates.length + namedClaims(set).length === 0)
      return undefined;
    const { store } = this.options;
    const { namespace = '' } = set;
    const state = this.#stateOf('volumesnapshots', namespace);
    if (!state || state.state === 'loading') return undefined;
    const unreadable = this.#whyUnreadable(state, namespace);
    const copyClaims = store.copyClaimsOf(set);
    const copy = copyClaims.length > 0 && { copyClaims };
    if (unreadable) return { items: [], unreadable, ...copy };
    // While the watch reconnects, storage without a class must not look usable.
    const classes = this.#stateOf('volumesnapshotclasses')?.state;
    const hasClasses = classes === 'live' || classes === 'stale';
    // Even an app without snapshots can have a predecessor that retained some.
    this.#stateOf('volumesnapshotcontents');
    return {
      items: store.snapshotsOf(set).map(it => withContent(store, it)),
      ...copy,
      ...(hasClasses && { classes: [...store.all('volumesnapshotclasses')] }),
    };
  }

  /** Starts the watches on VolumeSnapshots and their contents, which can outlive the last app. */
  start(): void {
    this.#isStarted = true;
    this.#stateOf('volumesnapshots');
    if (isLive(this.#states.get('volumesnapshots')))
      this.#stateOf('volumesnapshotcontents');
  }

  isKnown(namespace: string): boolean {
    const state = this.#stateOf('volumesnapshots', namespace);
    return Boolean(state?.isAbsent || state?.state === 'live');
  }

  /** A content counts as retained once its VolumeSnapshot is gone, so both must be known. */
  knowsContents(namespace: string): boolean {
    this.start();
    const snapshots = this.#stateOf('volumesnapshots', namespace);
    if (snapshots?.isAbsent) return true;
    if (snapshots?.state !== 'live') return false;
    const contents = this.#stateOf('volumesnapshotcontents');
    return Boolean(contents?.isAbsent || contents?.state === 'live');
  }

  /** Resolves once the watches have ended. */
  ended(): Promise<unknown> {
    return Promise.all(this.#running.values());
  }

  #whyUnreadable(
    { state, message, isAbsent }: ReflectorState,
    namespace: string,
  ): string | undefined {
    if (isAbsent) return NO_SNAPSHOT_CRDS;
    if (state === 'live' || state === 'partial') return undefined;
    if (state !== 'forbidden') return `VolumeSnapshots are unknown: ${message}`;
    const fix = grantFix('read-snapshots', {
      cluster: this.options.cluster,
      namespace,
    });
    return `Permission denied: cannot list volumesnapshots. ${fix}.`;
  }

  #stateOf(
    resource: ResourceName,
    namespace = ALL_NAMESPACES,
  ): ReflectorState | undefined {
    const { optionsOf, signal, onChange } = this.options;
    if (!this.#running.has(resource)) {
      const watcher = new ResourceWatcher({
        ...optionsOf(resource),
        resource,
        unavailableMs: UNAVAILABLE_MS,
        onStates: states => {
          this.#states.set(resource, states);
          // No assessment reads the state of the contents' watch.
          if (resource !== 'volumesnapshotcontents') onChange();
          if (this.#isStarted && isLive(states)) this.start();
        },
      });
      this.#running.set(resource, watcher.run(signal));
    }
    const states = this.#states.get(resource);
    if (!states) return undefined;
    const state = states.get(ALL_NAMESPACES) ?? states.get(namespace);
    // Without cluster-wide access, only the listed namespaces are watched.
    return state?.beforeReconnect ?? state ?? { state: 'forbidden', since: 0 };
  }
}
