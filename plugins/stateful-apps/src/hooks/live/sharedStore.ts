import { LiveStore, LiveStoreOptions } from '../../live/LiveStore';
import { StreamSlots } from '../../live/StreamSlots';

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
