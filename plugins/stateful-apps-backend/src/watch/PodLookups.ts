import { toError } from '@backstage/errors';
import {
  PodFacts,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/clock';
import { compareResourceVersions, objectKey } from './store/keys';
import { ClusterStore, StoreEvent } from './types';
import { UnreadableObject } from './UnreadableObjects';

const CONCURRENCY = 8;

/** How often a pod is read that exists but that the watch does not deliver. */
const POLL_MS = 5_000;

/** A name that stays free is checked again, less and less often. */
const FIRST_RECHECK_MS = 15_000;
const LAST_RECHECK_MS = 300_000;

/** A failed lookup is retried after `POLL_MS`, then less and less often. */
const LAST_RETRY_MS = 30_000;

/** A lookup that takes longer than this, or waits this long while no other is answered, makes the app's pods unknown. */
const OVERDUE_MS = 5_000;

/** Missing replicas that are looked up per StatefulSet, lowest ordinals first. */
const MAX_MISSING = 16;

interface Lookup {
  namespace: string;
  name: string;
  /** The StatefulSet that the name points to. */
  setName: string;
  /** When the running request began. */
  startedAt?: number;
  /** A `Clock.elapsed` value. */
  dueAt: number;
  recheckMs: number;
  failures: number;
  isRunning: boolean;
  /** The last lookup found a pod. */
  isPolled?: boolean;
  /** Since when the store may be wrong about this name. */
  doubtedAt?: number;
  /** The StatefulSet has just been read, so nothing is known about this name. */
  isFirst?: boolean;
  /** Why the lookup is overdue, if it is. */
  problem?: string;
}

export interface PodLookupsOptions {
  store: ClusterStore;
  clock: Clock;
  /** Reads a pod from the API server; `undefined` if there is none. */
  read: (namespace: string, name: string) => Promise<PodFacts | undefined>;
  apply: (event: StoreEvent) => void;
  /** Called when a pod enters or leaves `unconfirmed`. `isShown`: also with `ignoreReconnects`. */
  onDoubt: (pod: UnreadableObject, isShown: boolean) => void;
}

/**
 * Looks up pods by name where a watch with a label selector cannot be trusted.
 *
 * - A pod that loses the label looks deleted, although it still runs. Fencing
 *   relies on pods having ended, so a pod leaves the store only after a lookup,
 *   when another pod has its name, or when its StatefulSet is gone too.
 * - A pod without the label can take a replica's name.
 */
export class PodLookups {
  readonly #options: PodLookupsOptions;
  readonly #lookups = new Map<string, Lookup>();
  readonly #unconfirmed = new Set<Lookup>();
  readonly #knownSets = new Set<string>();
  #running = 0;
  #answeredAt = -Infinity;
  #isStopped = false;
  #cancelTimer?: () => void;

  constructor(options: PodLookupsOptions) {
    this.#options = options;
  }

  /** Applies a change that the watch on pods reports. */
  apply(event: StoreEvent): void {
    if (event.type === 'upsert') {
      const { namespace = '', name, resourceVersion, uid } = event.facts;
      const lookup = this.#lookups.get(objectKey(namespace, name));
      const stored = lookup && this.#stored(lookup);
      // A lookup can be ahead of the watch, and already know a later pod.
      if (stored && stored.uid !== uid) {
        const order = compareResourceVersions(
          resourceVersion,
          stored.resourceVersion,
        );
        if (order !== undefined && order < 0) return;
      }
      if (lookup) this.#remove(lookup);
    }
    this.#options.apply(event);
  }

  /** Takes a deletion that the watch reports, or the end of a list, and confirms it first. */
  confirm(event: StoreEvent): void {
    const { store, clock } = this.#options;
    let pods: PodFacts[] = [];
    if (event.type === 'delete') {
      pods = [store.get('pods', event.uid) ?? []].flat();
    } else if (event.type === 'retain') {
      pods = [...store.all('pods')].filter(
        ({ uid, namespace }) =>
          !event.uids.has(uid) && namespace === (event.namespace ?? namespace),
      );
    }
    let hasNew = false;
    for (const { namespace = '', name } of pods) {
      const lookup = this.#add(namespace, name, { doubtedAt: clock.elapsed() });
      if (this.#setOf(lookup)) hasNew = true;
      else this.#drop(lookup);
    }
    if (hasNew) this.#run();
  }

  /**
   * Looks up the replicas that have no pod. Call it once the namespace's pods
   * are listed. Returns whether there are new lookups.
   */
  checkReplicas(sets: Iterable<StatefulSetFacts>): boolean {
    const { store, clock } = this.#options;
    const before = this.#lookups.size;
    for (const { uid, namespace = '', name, replicas, startOrdinal } of sets) {
      const isFirst = !this.#knownSets.has(uid);
      this.#knownSets.add(uid);
      let missing = 0;
      for (let i = 0; i < replicas && missing < MAX_MISSING; i += 1) {
        const pod = `${name}-${startOrdinal + i}`;
        if (store.find('pods', pod, namespace)) continue;
        missing += 1;
        if (this.#lookups.has(objectKey(namespace, pod))) continue;
        const doubt = isFirst ? { isFirst, doubtedAt: clock.elapsed() } : {};
        this.#add(namespace, pod, doubt);
      }
    }
    if (this.#lookups.size === before) return false;
    this.#run();
    return true;
  }

  /** Call it when a StatefulSet is deleted. */
  forget(statefulSetUid: string): void {
    this.#knownSets.delete(statefulSetUid);
  }

  /**
   * The pods of which it is unknown whether they exist. With
   * `ignoreReconnects`, only those whose lookup is overdue.
   */
  unconfirmed(ignoreReconnects = false): UnreadableObject[] {
    return [...this.#unconfirmed]
      .filter(({ problem }) => problem !== undefined || !ignoreReconnects)
      .map(describe);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer?.();
  }

  /** Replaces any lookup of this name, because its answer may predate the reason for this one. */
  #add(
    namespace: string,
    name: string,
    doubt: Pick<Lookup, 'doubtedAt' | 'isFirst'>,
  ): Lookup {
    const key = objectKey(namespace, name);
    const earlier = this.#lookups.get(key);
    const lookup: Lookup = {
      namespace,
      name,
      setName: name.replace(/-\d+$/, ''),
      dueAt: this.#options.clock.elapsed(),
      recheckMs: FIRST_RECHECK_MS,
      failures: 0,
      isRunning: false,
      isFirst: earlier?.isFirst ?? doubt.isFirst,
      doubtedAt: earlier?.doubtedAt ?? doubt.doubtedAt,
      problem: earlier?.problem,
    };
    if (earlier) this.#unconfirmed.delete(earlier);
    this.#lookups.set(key, lookup);
    if (lookup.isFirst || lookup.problem) this.#unconfirmed.add(lookup);
    return lookup;
  }

  /** No app depends on this name any more. A new StatefulSet has its replicas looked up again. */
  #drop(lookup: Lookup): void {
    const stored = this.#stored(lookup);
    this.#remove(lookup);
    if (stored)
      this.#options.apply({
        type: 'delete',
        resource: 'pods',
        uid: stored.uid,
      });
  }

  #remove(lookup: Lookup): void {
    this.#lookups.delete(objectKey(lookup.namespace, lookup.name));
    this.#settle(lookup);
  }

  #settle(lookup: Lookup): void {
    const wasShown = lookup.problem !== undefined;
    lookup.doubtedAt = undefined;
    lookup.isFirst = undefined;
    lookup.problem = undefined;
    if (this.#unconfirmed.delete(lookup)) {
      this.#options.onDoubt(describe(lookup), wasShown);
    }
  }

  #report(lookup: Lookup, problem: string): void {
    if (lookup.problem === problem) return;
    lookup.problem = problem;
    this.#unconfirmed.add(lookup);
    this.#options.onDoubt(describe(lookup), true);
  }

  /** Starts the lookups that are due, reports overdue ones, and sets the timer. */
  #run(): void {
    if (this.#isStopped) return;
    const { clock } = this.#options;
    const now = clock.elapsed();
    let next = Infinity;
    for (const lookup of this.#lookups.values()) {
      if (!lookup.isRunning && lookup.dueAt > now) {
        next = Math.min(next, lookup.dueAt);
      } else if (!lookup.isRunning && this.#running < CONCURRENCY) {
        this.#start(lookup);
      } else if (lookup.isPolled) {
        lookup.doubtedAt ??= now;
      }
      if (lookup.doubtedAt === undefined || lookup.problem) continue;
      const since = lookup.isRunning ? lookup.startedAt! : this.#answeredAt;
      const overdueAt = Math.max(lookup.doubtedAt, since) + OVERDUE_MS;
      if (overdueAt > now) next = Math.min(next, overdueAt);
      else this.#report(lookup, 'the API server has not answered');
    }
    this.#cancelTimer?.();
    if (next < Infinity) {
      this.#cancelTimer = clock.after(next - now, () => this.#run());
    }
  }

  #start(lookup: Lookup): void {
    const { clock } = this.#options;
    const stored = this.#stored(lookup);
    const set = this.#setOf(lookup);
    const ordinal = lookup.name.slice(lookup.setName.length + 1);
    const index = set ? Number(ordinal) - set.startOrdinal : -1;
    const isReplica = set && index >= 0 && index < set.replicas;
    if (!set || (lookup.doubtedAt === undefined && !stored && !isReplica)) {
      this.#drop(lookup);
      return;
    }
    if (stored) lookup.doubtedAt ??= clock.elapsed();
    void this.#read(lookup);
  }

  async #read(lookup: Lookup): Promise<void> {
    const { read, apply, clock } = this.#options;
    const { namespace, name } = lookup;
    const isCurrent = () =>
      !this.#isStopped &&
      this.#lookups.get(objectKey(namespace, name)) === lookup;
    this.#running += 1;
    lookup.isRunning = true;
    lookup.startedAt = clock.elapsed();
    let waitMs = POLL_MS;
    try {
      const facts = await read(namespace, name);
      this.#answeredAt = clock.elapsed();
      if (!isCurrent()) return;
      const stored = this.#stored(lookup);
      lookup.failures = 0;
      lookup.isPolled = facts !== undefined;
      if (facts) apply({ type: 'upsert', resource: 'pods', facts });
      else {
        if (stored)
          apply({ type: 'delete', resource: 'pods', uid: stored.uid });
        waitMs = lookup.recheckMs;
        lookup.recheckMs = Math.min(2 * waitMs, LAST_RECHECK_MS);
      }
      this.#settle(lookup);
    } catch (error) {
      const backoffMs = Math.min(POLL_MS * 2 ** lookup.failures, LAST_RETRY_MS);
      const askedMs = error instanceof GatewayError ? error.retryAfterMs : 0;
      lookup.failures += 1;
      waitMs = Math.max(backoffMs, askedMs ?? 0);
      if (lookup.doubtedAt === undefined) waitMs += lookup.recheckMs;
      else if (isCurrent()) this.#report(lookup, toError(error).message);
    } finally {
      this.#running -= 1;
      lookup.isRunning = false;
      lookup.dueAt = clock.elapsed() + waitMs;
      this.#run();
    }
  }

  #setOf({ namespace, setName }: Lookup): StatefulSetFacts | undefined {
    return this.#options.store.find('statefulsets', setName, namespace);
  }

  #stored({ namespace, name }: Lookup): PodFacts | undefined {
    return this.#options.store.find('pods', name, namespace);
  }
}

function describe({ namespace, name, problem }: Lookup): UnreadableObject {
  const why = problem
    ? `cannot check whether it exists: ${problem}`
    : 'checking whether it exists';
  return { namespace, name, why };
}
