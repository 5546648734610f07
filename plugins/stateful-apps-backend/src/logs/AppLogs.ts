import {
  AppRef,
  PodFacts,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/clock';
import { TooManyOpenError } from '../lib/errors';
import { ClusterChange, FleetWatcher, Random } from '../watch/types';
import { AppLog } from './AppLog';

/** How long logs are read on after the last reader has left: somebody who comes back goes on where they were. */
const LINGER_MS = 10_000;

/** Each may hold 4 million characters and a hundred connections. */
const MAX_OPEN = 50;
/** One who opens many windows leaves the most to the others. */
const MAX_OF_ONE = 10;

interface OpenLog {
  ref: AppRef;
  log: AppLog;
  /** How often each has it open. */
  readers: Map<string, number>;
  /** Takes back that it is closed soon. */
  stay?: () => void;
}

/** The logs that somebody reads just now, each app's once. */
export class AppLogs {
  readonly #fleet: FleetWatcher;
  readonly #gateway: Gateway;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #open = new Map<string, OpenLog>();
  readonly #unsubscribe: () => void;

  constructor(options: {
    fleet: FleetWatcher;
    gateway: Gateway;
    clock: Clock;
    random?: Random;
  }) {
    this.#fleet = options.fleet;
    this.#gateway = options.gateway;
    this.#clock = options.clock;
    this.#random = options.random ?? Math.random;
    this.#unsubscribe = this.#fleet.subscribe(it => this.#onChange(it));
  }

  /**
   * The log of an app, for as long as `signal` is not aborted.
   *
   * @param options - `reader` tells apart who shares the logs that can be open.
   * @throws TooManyOpenError where those of too many other apps are read, by
   * all or by this one.
   */
  open(
    ref: AppRef,
    options: { previous: boolean; reader: string; signal: AbortSignal },
  ): AppLog {
    const { previous, reader, signal } = options;
    const key = `${previous} ${stringifyAppRef(ref)}`;
    this.#requireShare(reader, key);
    const open = this.#open.get(key) ?? this.#start(key, ref, previous);
    const { readers } = open;
    readers.set(reader, (readers.get(reader) ?? 0) + 1);
    open.stay?.();
    const leave = () => {
      const left = readers.get(reader)! - 1;
      if (left > 0) readers.set(reader, left);
      else readers.delete(reader);
      if (readers.size > 0 || this.#open.get(key) !== open) return;
      // Behind those that were left before, which give way first.
      this.#open.delete(key);
      this.#open.set(key, open);
      open.stay = this.#clock.after(LINGER_MS, () => this.#close(key, open));
    };
    if (signal.aborted) leave();
    else signal.addEventListener('abort', leave, { once: true });
    return open.log;
  }

  stop(): void {
    this.#unsubscribe();
    for (const [key, open] of this.#open) this.#close(key, open);
  }

  #start(key: string, ref: AppRef, previous: boolean): OpenLog {
    if (this.#open.size >= MAX_OPEN) this.#evictIdle();
    const log = new AppLog({
      ref,
      previous,
      gateway: this.#gateway,
      clock: this.#clock,
      random: this.#random,
      pods: () => this.#podsOf(ref),
    });
    const open = { ref, log, readers: new Map() };
    this.#open.set(key, open);
    return open;
  }

  #requireShare(reader: string, key: string): void {
    const others = [...this.#open].filter(
      ([other, { readers }]) => other !== key && readers.has(reader),
    );
    if (others.length < MAX_OF_ONE) return;
    throw new TooManyOpenError(
      `You have the logs of ${MAX_OF_ONE} other apps open, which is the limit per user. Close some or, if the account is shared, sign in with your own.`,
    );
  }

  #evictIdle(): void {
    for (const [key, open] of this.#open) {
      if (open.readers.size === 0) {
        this.#close(key, open);
        return;
      }
    }
    throw new TooManyOpenError(
      `The logs of ${MAX_OPEN} other apps are open, which is the limit for all users together. Close some, try again later, or use kubectl logs.`,
    );
  }

  #close(key: string, { log, stay }: OpenLog): void {
    stay?.();
    log.stop();
    this.#open.delete(key);
  }

  #onChange(change: ClusterChange): void {
    if (change.type === 'freshness') return;
    for (const { ref, log } of this.#open.values()) {
      if (change.type === 'objects') {
        if (change.cluster !== ref.cluster) continue;
        const uid = this.#setOf(ref)?.uid;
        if (uid && !change.touched.has(uid)) continue;
      }
      log.update();
    }
  }

  #podsOf(ref: AppRef): PodFacts[] | undefined {
    const set = this.#setOf(ref);
    return set && this.#storeOf(ref)?.podsOf(set.uid);
  }

  #setOf(ref: AppRef) {
    return this.#storeOf(ref)?.find('statefulsets', ref.name, ref.namespace);
  }

  #storeOf({ cluster }: AppRef) {
    return this.#fleet.clusters().get(cluster)?.watcher?.store;
  }
}
