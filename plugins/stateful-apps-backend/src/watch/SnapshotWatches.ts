import {
  grantFix,
  namedClaims,
  SnapshotContentFacts,
  SnapshotInputs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { NO_SNAPSHOT_CRDS } from '@stateful-apps/engine/protection';
import { withContent } from './imports';
import { OptionalWatches, OptionalWatchOptions } from './OptionalWatches';
import { StoreEvent, ClusterStore, ReflectorState } from './types';

interface Options extends OptionalWatchOptions {
  cluster: string;
  store: ClusterStore;
  onChange(): void;
}

/**
 * The watches on VolumeSnapshots, their classes and their contents. Many clusters
 * lack them, so they are kept out of the freshness that statuses depend on.
 */
export class SnapshotWatches {
  readonly #watches: OptionalWatches;
  readonly #destroyed: SnapshotContentFacts[] = [];
  #isStarted = false;

  constructor(private readonly options: Options) {
    this.#watches = new OptionalWatches({
      ...options,
      onStates: resource => {
        // No assessment reads the state of the contents' watch.
        if (resource !== 'volumesnapshotcontents') options.onChange();
        if (this.#isStarted && this.#watches.isLive(resource)) this.start();
      },
    });
  }

  /** The first app with a PVC starts the watches. */
  of(set: StatefulSetFacts): SnapshotInputs | undefined {
    if (set.claimTemplates.length + namedClaims(set).length === 0)
      return undefined;
    const { store } = this.options;
    const { namespace = '' } = set;
    const state = this.#watches.stateOf('volumesnapshots', namespace);
    if (!state || state.state === 'loading') return undefined;
    const unreadable = this.#whyUnreadable(state, namespace);
    const copyClaims = store.copyClaimsOf(set);
    const copy = copyClaims.length > 0 && { copyClaims };
    if (unreadable) return { items: [], unreadable, ...copy };
    // While the watch reconnects, storage without a class must not look usable.
    const classes = this.#watches.stateOf('volumesnapshotclasses')?.state;
    const hasClasses = classes === 'live' || classes === 'stale';
    // Even an app without snapshots can have a predecessor that retained some.
    this.#watches.stateOf('volumesnapshotcontents');
    return {
      items: store.snapshotsOf(set).map(it => withContent(store, it)),
      ...copy,
      ...(hasClasses && { classes: [...store.all('volumesnapshotclasses')] }),
    };
  }

  /** Starts the watches on VolumeSnapshots and their contents, which can outlive the last app. */
  start(): void {
    this.#isStarted = true;
    this.#watches.stateOf('volumesnapshots');
    if (this.#watches.isLive('volumesnapshots'))
      this.#watches.stateOf('volumesnapshotcontents');
  }

  isKnown(namespace: string): boolean {
    const state = this.#watches.stateOf('volumesnapshots', namespace);
    return Boolean(state?.isAbsent || state?.state === 'live');
  }

  /** A content counts as retained once its VolumeSnapshot is gone, so both must be known. */
  knowsContents(namespace: string): boolean {
    this.start();
    const snapshots = this.#watches.stateOf('volumesnapshots', namespace);
    if (snapshots?.isAbsent) return true;
    if (snapshots?.state !== 'live') return false;
    const contents = this.#watches.stateOf('volumesnapshotcontents');
    return Boolean(contents?.isAbsent || contents?.state === 'live');
  }

  /** Call it before the store gets the event. A content that a list lacks does not count, because the cluster may be a new one. */
  note(event: StoreEvent): void {
    if (event.type !== 'delete' || event.resource !== 'volumesnapshotcontents')
      return;
    const content = this.options.store.get(event.resource, event.uid);
    if (content?.handle && !content.isRetained) this.#destroyed.push(content);
  }

  takeDestroyed(): SnapshotContentFacts[] {
    return this.#destroyed.splice(0);
  }

  /** Resolves once the watches have ended. */
  ended(): Promise<unknown> {
    return this.#watches.ended();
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
}
