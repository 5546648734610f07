import { RESOURCES } from '@stateful-apps/backstage-plugin-common/internal';
import { sleep } from '../lib/clock';
import { Reflector } from './Reflector';
import { ALL_NAMESPACES, ReflectorStates } from './resourceFreshness';
import { ClusterStore, ReflectorOptions, ReflectorState } from './types';

/** How often cluster-wide access is retried. */
const WIDER_MS = 10 * 60_000;

export type ResourceWatcherOptions = Omit<
  ReflectorOptions,
  'namespace' | 'endsWhenForbidden' | 'onState'
> & {
  store: ClusterStore;
  /** Watched one by one if cluster-wide access is forbidden. */
  namespaces: readonly string[];
  /** Never tries cluster-wide access. */
  isLimited: boolean;
  onStates: (states: ReflectorStates) => void;
};

/**
 * Watches one resource of one cluster: cluster-wide if allowed, otherwise per
 * namespace.
 */
export class ResourceWatcher {
  readonly #options: ResourceWatcherOptions;
  readonly #states = new Map<string, ReflectorState>();

  constructor(options: ResourceWatcherOptions) {
    this.#options = options;
  }

  /** Runs until the signal aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { resource, namespaces, isLimited } = this.#options;
    const canNarrow = RESOURCES[resource].namespaced && namespaces.length > 0;
    if (canNarrow && isLimited) {
      await this.#watchEach(signal);
      return;
    }
    while (!signal.aborted) {
      await this.#reflector(undefined, canNarrow).run(signal);
      if (canNarrow && !signal.aborted) await this.#runNarrow(signal);
    }
  }

  /** Watches the listed namespaces until cluster-wide access returns. */
  async #runNarrow(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const narrow = new AbortController();
    const end = () => narrow.abort();
    signal.addEventListener('abort', end);
    const reflectors = this.#watchEach(narrow.signal);
    for (;;) {
      await sleep(clock, WIDER_MS, signal);
      if (signal.aborted || (await this.#mayListAll(signal))) break;
      if (!signal.aborted) this.#dropUnlisted();
    }
    end();
    await reflectors;
    signal.removeEventListener('abort', end);
    this.#states.clear();
  }

  async #watchEach(signal: AbortSignal): Promise<void> {
    const { namespaces, clock } = this.#options;
    this.#states.clear();
    for (const namespace of namespaces) {
      this.#states.set(namespace, { state: 'loading', since: clock.now() });
    }
    this.#report();
    await Promise.all(
      namespaces.map(namespace =>
        this.#reflector(namespace, false).run(signal),
      ),
    );
  }

  async #mayListAll(signal: AbortSignal): Promise<boolean> {
    const { gateway, cluster, resource } = this.#options;
    return gateway.list(cluster, resource, { limit: 1, signal }).then(
      () => true,
      () => false,
    );
  }

  /**
   * Objects outside the listed namespaces can no longer be updated. They are
   * kept until the first failed retry, so a brief RBAC mistake removes no app.
   */
  #dropUnlisted(): void {
    const { apply, resource, namespaces, store } = this.#options;
    const uids = new Set<string>();
    for (const { uid, namespace } of store.all(resource)) {
      if (namespace && namespaces.includes(namespace)) uids.add(uid);
    }
    apply({ type: 'retain', resource, uids });
  }

  #reflector(
    namespace: string | undefined,
    endsWhenForbidden: boolean,
  ): Reflector {
    return new Reflector({
      ...this.#options,
      namespace,
      endsWhenForbidden,
      onState: state => {
        this.#states.set(namespace ?? ALL_NAMESPACES, state);
        this.#report();
      },
    });
  }

  #report(): void {
    this.#options.onStates(new Map(this.#states));
  }
}
