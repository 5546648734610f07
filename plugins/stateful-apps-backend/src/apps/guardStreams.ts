import {
  FleetStreamMessage,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../lib/clock';
import { AppRecord, AppStore } from '../state/AppStore';
import { AppFilter, ClusterFilter } from './StatefulAppsService';

/** How often an open stream is authorized anew; a heartbeat comes more often. */
const RECHECK_MS = 60_000;

interface Guard<T> {
  clock: Clock;
  /** When the reader's credentials end. */
  expiresAt: Date | undefined;
  /** Throws when the reader may read no more. */
  recheck: () => Promise<T>;
}

/** The last message of a stream that ends before its time. */
type StreamError = { type: 'error'; revision: number; message: string };

/** Ends the stream of an app when its reader may read it no more, with a last message that says why. */
export async function* guardAppStream<T extends { revision: number }>(
  messages: AsyncIterable<T>,
  guard: Guard<void>,
): AsyncGenerator<T | StreamError> {
  const check = checker(guard);
  for await (const message of messages) {
    const { ended } = await check();
    if (ended) {
      yield { type: 'error', revision: message.revision, message: ended };
      return;
    }
    yield message;
  }
}

/** The same for the fleet. When the reader may read other apps than before, the list has to be asked for again. */
export async function* guardFleetStream(
  messages: AsyncIterable<FleetStreamMessage>,
  guard: Guard<boolean>,
): AsyncGenerator<FleetStreamMessage> {
  const check = checker(guard);
  for await (const message of messages) {
    const { ended, value: otherApps } = await check();
    const { revision } = message;
    if (ended) {
      yield { type: 'error', revision, message: ended };
      return;
    }
    if (otherApps) {
      const reason = 'The apps that you may read have changed.';
      yield { type: 'resync', revision, reason };
    } else {
      yield message;
    }
  }
}

/** What a reader may see. */
interface Scope {
  readable: AppFilter;
  /** Looks at every app where none of the cluster can be read. */
  mayKnow: ClusterFilter;
}

/** The apps that the reader of a stream may read and their clusters, and whether that changes. */
export class ReadableApps {
  readonly #store: AppStore;
  #scope: Scope;
  /** What the scope said of each app when it was last asked. */
  readonly #said = new Map<string, boolean>();
  /** What it said of each cluster since an app last came, went or was judged otherwise. */
  readonly #known = new Map<string | undefined, boolean>();

  constructor(store: AppStore, scope: Scope) {
    this.#store = store;
    this.#scope = scope;
    for (const record of store.records()) this.mayRead(record);
  }

  /** To be asked of each app that changes or goes. */
  mayRead(record: AppRecord): boolean {
    const { ref } = record.view;
    const key = stringifyAppRef(ref);
    const readable = this.#scope.readable(record);
    const isGone = !this.#store.get(ref);
    if (isGone || this.#said.get(key) !== readable) this.#known.clear();
    if (isGone) this.#said.delete(key);
    else this.#said.set(key, readable);
    return readable;
  }

  mayKnow(cluster?: string): boolean {
    const known = this.#known.get(cluster) ?? this.#scope.mayKnow(cluster);
    this.#known.set(cluster, known);
    return known;
  }

  /** Whether the new scope judges an app that the reader knows of otherwise. */
  replace(scope: Scope): boolean {
    const before = new Map(this.#said);
    this.#said.clear();
    this.#known.clear();
    this.#scope = scope;
    let changed = false;
    for (const record of this.#store.records()) {
      const was = before.get(stringifyAppRef(record.view.ref));
      if (was !== undefined && was !== this.mayRead(record)) changed = true;
    }
    return changed;
  }
}

function checker<T>({ clock, expiresAt, recheck }: Guard<T>) {
  let checkedAt = clock.elapsed();
  return async (): Promise<{ ended?: string; value?: T }> => {
    if (expiresAt && expiresAt.getTime() <= clock.now()) {
      return { ended: 'Your credentials have expired; sign in again.' };
    }
    const now = clock.elapsed();
    if (now - checkedAt < RECHECK_MS) return {};
    checkedAt = now;
    try {
      return { value: await recheck() };
    } catch (error) {
      return { ended: error instanceof Error ? error.message : String(error) };
    }
  };
}
