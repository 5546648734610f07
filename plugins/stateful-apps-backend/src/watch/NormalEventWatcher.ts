import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { needsNormalEvents } from '@stateful-apps/engine/status';
import { Reflector } from './Reflector';
import { ALL_NAMESPACES } from './resourceFreshness';
import {
  ClusterStore,
  ReflectorOptions,
  ReflectorState,
  StoreEvent,
} from './types';

/** With more namespaces than this, one watch covers the whole cluster. */
const MAX_WATCHES = 50;

/** How often watches are closed that are no longer needed. */
const SWEEP_MS = 300_000;

interface Watch {
  stop: AbortController;
  running: Promise<void>;
  /** Absent while a watch loads whose events no app is waiting for. */
  state?: ReflectorState;
}

type Options = Omit<
  ReflectorOptions,
  'resource' | 'namespace' | 'selectors' | 'endsWhenForbidden' | 'onState'
> & {
  store: ClusterStore;
  mayWatchAll: () => boolean;
  /** Called when `state` changes for a namespace, or for all of them. */
  onState: (namespace: string | undefined) => void;
};

/**
 * Watches events of type Normal, but only in namespaces with an app that they
 * can explain. They are most of a cluster's events, and the API server cannot
 * select them by the pod's owner.
 */
export class NormalEventWatcher {
  readonly #options: Options;
  /** The namespace of each StatefulSet that needs the events, by UID. */
  readonly #wanted = new Map<string, string>();
  readonly #watches = new Map<string, Watch>();
  readonly #closing = new Set<Promise<void>>();
  #cancelSweep?: () => void;

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Starts the watches that these StatefulSets need, and returns whether any
   * StatefulSet newly needs one.
   *
   * @param areListed - The StatefulSets come from a list, so their problems may
   * be old, and their events count as loading until they are read.
   */
  check(sets: Iterable<StatefulSetFacts>, areListed: boolean): boolean {
    const before = this.#wanted.size;
    for (const set of sets) {
      if (this.#wanted.has(set.uid) || !this.#isNeededBy(set)) continue;
      this.#wanted.set(set.uid, set.namespace ?? '');
    }
    if (this.#wanted.size === before) return false;
    this.#sync(areListed);
    return true;
  }

  /** The state of the watch that covers a namespace, if there is one. */
  state(namespace: string): ReflectorState | undefined {
    return (this.#watches.get(ALL_NAMESPACES) ?? this.#watches.get(namespace))
      ?.state;
  }

  async stop(): Promise<void> {
    this.#cancelSweep?.();
    for (const namespace of this.#watches.keys()) this.#close(namespace);
    await Promise.all(this.#closing);
  }

  #isNeededBy(set: StatefulSetFacts): boolean {
    const { store, clock } = this.#options;
    const pods = store.podsOf(set.uid);
    return needsNormalEvents({
      set,
      pods,
      claims: store.claimsNamedAfter(set),
      events: [
        ...[set, ...pods].flatMap(({ uid }) => store.eventsOf(uid)),
        ...store.temporaryPodEventsOf(set),
      ],
      now: clock.now(),
    });
  }

  #sync(areListed: boolean): void {
    const { clock, mayWatchAll } = this.#options;
    let namespaces = new Set(this.#wanted.values());
    if (namespaces.size > MAX_WATCHES && mayWatchAll()) {
      namespaces = new Set([ALL_NAMESPACES]);
    }
    for (const namespace of this.#watches.keys()) {
      if (namespaces.has(namespace)) continue;
      this.#close(namespace);
      this.#options.onState(namespace || undefined);
    }
    for (const namespace of namespaces) {
      if (!this.#watches.has(namespace)) this.#open(namespace, areListed);
    }
    if (namespaces.size > 0) {
      this.#cancelSweep ??= clock.after(SWEEP_MS, () => this.#sweep());
    }
  }

  #sweep(): void {
    const { store, apply } = this.#options;
    this.#cancelSweep = undefined;
    for (const uid of this.#wanted.keys()) {
      const set = store.get('statefulsets', uid);
      if (!set || !this.#isNeededBy(set)) this.#wanted.delete(uid);
    }
    this.#sync(false);
    if (this.#watches.has(ALL_NAMESPACES)) return;
    const uids = new Set<string>();
    for (const { uid, type, namespace = '' } of store.all('events')) {
      if (type === 'Warning' || this.#watches.has(namespace)) uids.add(uid);
    }
    apply({ type: 'retain', resource: 'events', uids });
  }

  #open(namespace: string, areListed: boolean): void {
    const { store, clock, apply, onState } = this.#options;
    const stop = new AbortController();
    const reflector = new Reflector({
      ...this.#options,
      resource: 'events',
      namespace: namespace || undefined,
      selectors: { fieldSelector: 'type!=Warning' },
      endsWhenForbidden: false,
      apply: event => {
        if (!stop.signal.aborted) apply(keepOtherEvents(event, store, false));
      },
      onState: state => {
        const watch = this.#watches.get(namespace);
        if (watch?.stop !== stop) return;
        watch.state = state;
        onState(namespace || undefined);
      },
    });
    this.#watches.set(namespace, {
      stop,
      running: reflector.run(stop.signal),
      ...(areListed && { state: { state: 'loading', since: clock.now() } }),
    });
  }

  #close(namespace: string): void {
    const { stop, running } = this.#watches.get(namespace)!;
    this.#watches.delete(namespace);
    stop.abort();
    this.#closing.add(running);
    void running.then(() => this.#closing.delete(running));
  }
}

/**
 * Warnings and other events have separate watches, so a list of one type must
 * not remove the events of the other.
 */
export function keepOtherEvents(
  event: StoreEvent,
  store: ClusterStore,
  listsWarnings: boolean,
): StoreEvent {
  if (event.type !== 'retain') return event;
  const uids = new Set(event.uids);
  for (const { uid, type } of store.all('events')) {
    if ((type === 'Warning') !== listsWarnings) uids.add(uid);
  }
  return { ...event, uids };
}
