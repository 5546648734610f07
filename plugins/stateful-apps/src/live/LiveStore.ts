import { Clock, documentVisibility, systemClock, Visibility } from './browser';
import { LiveFollower } from './LiveFollower';
import { LiveSource } from './LiveSource';
import { LiveEvent, liveReducer, LiveState } from './LiveState';
import { StreamSlots } from '../api/StreamSlots';

/**
 * How long the connection outlives its last subscriber, so that navigating from
 * the card to the tab reuses it.
 */
const LINGER_MS = 5_000;

/** Minimum time between two notifications, which keeps the page responsive. */
const PAUSE_MS = 50;

interface LiveStoreOptions<TData, TMessage extends { revision: number }> {
  source: LiveSource<TData, TMessage>;
  /** How long the connection outlives its last subscriber. Default: 5 s. */
  lingerMs?: number;
  /** Stream slots shared with other stores. Default: one slot of its own. */
  slots?: StreamSlots;
  /** Called when the connection closes after the last subscriber has left. */
  onStop?: () => void;
  clock?: Clock;
  visibility?: Visibility;
  random?: () => number;
}

/** One live connection and its state, shared by all components that read it. */
export class LiveStore<TData, TMessage extends { revision: number }> {
  readonly #options: LiveStoreOptions<TData, TMessage>;
  readonly #listeners = new Set<() => void>();
  #state: LiveState<TData> = { status: 'connecting' };
  #connection?: AbortController;
  #follower?: LiveFollower<TData, TMessage>;
  #linger?: AbortController;
  #isEmitting = false;

  constructor(options: LiveStoreOptions<TData, TMessage>) {
    this.#options = options;
  }

  /** The state as of now; the same object until it changes. */
  readonly getState = (): LiveState<TData> => this.#state;

  /**
   * Opens the connection for the first subscriber. Returns the unsubscribe
   * function.
   */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    this.#linger?.abort();
    if (!this.#connection) this.#start();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) this.#stopSoon();
    };
  };

  /** Reloads the data without interrupting the stream. */
  reload(): void {
    if (this.#connection) this.#follower?.reload(this.#connection.signal);
  }

  #start(): void {
    const {
      source,
      slots,
      clock = systemClock,
      visibility = documentVisibility,
      random = Math.random,
    } = this.#options;
    this.#connection = new AbortController();
    const dispatch = (event: LiveEvent<TData>) => this.#dispatch(event);
    this.#follower = new LiveFollower({
      source,
      slots,
      clock,
      visibility,
      random,
      dispatch,
    });
    this.#follower.run(this.#connection.signal);
  }

  async #stopSoon(): Promise<void> {
    const linger = new AbortController();
    this.#linger = linger;
    const { clock = systemClock, lingerMs = LINGER_MS } = this.#options;
    await clock.sleep(lingerMs, linger.signal);
    if (linger.signal.aborted) return;
    this.#connection?.abort();
    this.#connection = undefined;
    this.#dispatch({ type: 'paused' });
    this.#options.onStop?.();
  }

  #dispatch(event: LiveEvent<TData>): void {
    const next = liveReducer(this.#state, event);
    if (next === this.#state) return;
    this.#state = next;
    if (!this.#isEmitting) this.#emit();
  }

  /**
   * Throttles notifications to the latest state. React renders each
   * notification synchronously, so a fast stream would otherwise freeze the
   * page.
   */
  async #emit(): Promise<void> {
    const { clock = systemClock } = this.#options;
    const { signal } = new AbortController();
    this.#isEmitting = true;
    let emitted;
    while (emitted !== this.#state) {
      emitted = this.#state;
      for (const listener of this.#listeners) listener();
      // Start the pause after React has rendered, which it does in a microtask.
      await Promise.resolve();
      await clock.sleep(PAUSE_MS, signal);
    }
    this.#isEmitting = false;
  }
}

/**
 * Without HTTP/2 a browser has six connections per host, and ordinary requests
 * need some of them.
 */
export const MAX_STREAMS = 4;

interface Shared {
  /**
   * Store types differ by key. Each store is only read with the key that
   * created it.
   */
  stores: Map<string, unknown>;
  slots: StreamSlots;
}

const sharedOf = new WeakMap<object, Shared>();

/** The store for a key and an API client, created on first use. */
export function sharedStore<TData, TMessage extends { revision: number }>(
  owner: object,
  key: string,
  options: () => LiveStoreOptions<TData, TMessage>,
): LiveStore<TData, TMessage> {
  let shared = sharedOf.get(owner);
  if (!shared) {
    shared = { stores: new Map(), slots: new StreamSlots(MAX_STREAMS, true) };
    sharedOf.set(owner, shared);
  }
  const { stores, slots } = shared;
  let store = stores.get(key) as LiveStore<TData, TMessage> | undefined;
  if (!store) {
    const remove = () => stores.delete(key);
    store = new LiveStore({ ...options(), slots, onStop: remove });
    stores.set(key, store);
  }
  return store;
}
