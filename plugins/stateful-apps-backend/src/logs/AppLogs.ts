import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { PodFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/clock';
import { TooManyOpenError } from '../lib/errors';
import { ClusterChange, FleetWatcher, Random } from '../watch/types';
import { AppLog } from './AppLog';

/**
 * A log stays open this long after its last reader leaves, so a returning
 * reader can resume.
 */
const LINGER_MS = 10_000;

/** Each open log can hold 4 million characters and 100 connections. */
const MAX_OPEN = 50;
/** Limit per reader, so that one user cannot take all slots. */
const MAX_PER_READER = 10;

interface OpenLog {
  ref: AppRef;
  log: AppLog;
  /** How many times each reader has the log open. */
  readers: Map<string, number>;
  /** Cancels the pending close. */
  stay?: () => void;
}

/** The logs that are currently open, shared by all readers of an app. */
export class AppLogs {
  readonly #random: Random;
  readonly #open = new Map<string, OpenLog>();
  readonly #unsubscribe: () => void;

  constructor(
    private readonly options: {
      fleet: FleetWatcher;
      gateway: Gateway;
      clock: Clock;
      random?: Random;
    },
  ) {
    this.#random = options.random ?? Math.random;
    this.#unsubscribe = options.fleet.subscribe(it => this.#onChange(it));
  }

  /**
   * Opens an app's log until `signal` aborts.
   *
   * @param options - `reader` identifies the caller for the per-reader limit.
   * @throws TooManyOpenError at the per-reader or global limit.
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
      // Move to the end, so that the log that has been idle longest is evicted
      // first.
      this.#open.delete(key);
      this.#open.set(key, open);
      open.stay = this.options.clock.after(LINGER_MS, () =>
        this.#close(key, open),
      );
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
    const { gateway, clock } = this.options;
    if (this.#open.size >= MAX_OPEN) this.#evictIdle();
    const log = new AppLog({
      ref,
      previous,
      gateway,
      clock,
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
    if (others.length < MAX_PER_READER) return;
    throw new TooManyOpenError(
      `You have the logs of ${MAX_PER_READER} other apps open, which is the limit per user. Close some or, if the account is shared, sign in with your own.`,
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
    if (change.type === 'freshness' || change.type === 'progress') return;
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
    return this.options.fleet.clusters().get(cluster)?.watcher?.store;
  }
}
