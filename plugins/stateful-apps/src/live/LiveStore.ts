import { Clock, documentVisibility, systemClock, Visibility } from './browser';
import { LiveFollower } from './LiveFollower';
import { LiveSource } from './LiveSource';
import { LiveEvent, liveReducer, LiveState } from './LiveState';
import { StreamSlots } from './StreamSlots';

/** How long the connection outlives its last reader, so that going from the card to the tab does not open it anew. */
const LINGER_MS = 5_000;

/** What a page has for itself between two states, however fast they come. */
const PAUSE_MS = 50;

interface LiveStoreOptions<TData, TMessage extends { revision: number }> {
  source: LiveSource<TData, TMessage>;
  /** For how long somebody may come back to it; 5 s if left out. */
  lingerMs?: number;
  /** The streams that it shares with others; it has one of its own if left out. */
  slots?: StreamSlots;
  /** Called once the last reader has left for good. */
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
  #isTelling = false;

  constructor(options: LiveStoreOptions<TData, TMessage>) {
    this.#options = options;
  }

  /** The state as of now; the same object until it changes. */
  readonly getState = (): LiveState<TData> => this.#state;

  /** Opens the connection with the first reader; returns how to stop reading. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    this.#linger?.abort();
    if (!this.#connection) this.#start();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) this.#stopSoon();
    };
  };

  /** Loads the data anew, without a break in the stream. */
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
    if (!this.#isTelling) this.#emit();
  }

  /**
   * React draws each state that it is told of at once and to its end. Told of
   * all that come faster than it draws, the page would fall ever further behind
   * and answer to nothing; so of those it gets the last.
   */
  async #emit(): Promise<void> {
    const { clock = systemClock } = this.#options;
    const { signal } = new AbortController();
    this.#isTelling = true;
    let told;
    while (told !== this.#state) {
      told = this.#state;
      for (const listener of this.#listeners) listener();
      // The pause begins once React has drawn, which it does in a microtask.
      await Promise.resolve();
      await clock.sleep(PAUSE_MS, signal);
    }
    this.#isTelling = false;
  }
}

/** Without HTTP/2 a browser has six connections per host, and what is clicked needs some. */
const MOST_STREAMS = 4;

interface Shared {
  /** Their types differ by key; each is read back only under the key by which it was made. */
  stores: Map<string, unknown>;
  slots: StreamSlots;
}

const sharedOf = new WeakMap<object, Shared>();

/** The store of a key under one API client; made when nobody reads it yet. */
export function sharedStore<TData, TMessage extends { revision: number }>(
  owner: object,
  key: string,
  options: () => LiveStoreOptions<TData, TMessage>,
): LiveStore<TData, TMessage> {
  let shared = sharedOf.get(owner);
  if (!shared) {
    shared = { stores: new Map(), slots: new StreamSlots(MOST_STREAMS) };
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
