import {
  FleetStreamMessage,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../lib/clock';
import { AppRecord, AppStore } from '../status/AppStore';
import { AppFilter, ClusterFilter } from './requests';

/**
 * How often an open stream is reauthorized. Heartbeats are more frequent, so
 * idle streams are checked too.
 */
const RECHECK_MS = 60_000;

interface Guard<T> {
  clock: Clock;
  /** When the client's credentials expire. */
  expiresAt: Date | undefined;
  /** Throws if the client has lost access. */
  recheck: () => Promise<T>;
}

/** The last message of a stream that is terminated early. */
type StreamError = { type: 'error'; revision: number; message: string };

/** Ends an app's stream with an error message when the client loses access. */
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

/**
 * Guards the fleet stream likewise, and sends `resync` when the set of readable
 * apps changes.
 */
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
  /** Expensive: it checks every app if none in the cluster is readable. */
  mayKnow: ClusterFilter;
}

/**
 * Tracks which apps and clusters a stream's client may read, and detects
 * changes.
 */
export class ReadableApps {
  readonly #store: AppStore;
  #scope: Scope;
  /** The scope's last decision for each app. */
  readonly #appDecisions = new Map<string, boolean>();
  /**
   * Cached decisions by cluster. Cleared when an app is added, is removed or
   * gets another decision.
   */
  readonly #clusterDecisions = new Map<string | undefined, boolean>();

  constructor(store: AppStore, scope: Scope) {
    this.#store = store;
    this.#scope = scope;
    for (const record of store.records()) this.mayRead(record);
  }

  /** Must be called for each app that changes or is removed. */
  mayRead(record: AppRecord): boolean {
    const { ref } = record.view;
    const key = stringifyAppRef(ref);
    const readable = this.#scope.readable(record);
    const isGone = !this.#store.get(ref);
    if (isGone || this.#appDecisions.get(key) !== readable)
      this.#clusterDecisions.clear();
    if (isGone) this.#appDecisions.delete(key);
    else this.#appDecisions.set(key, readable);
    return readable;
  }

  mayKnow(cluster?: string): boolean {
    const known =
      this.#clusterDecisions.get(cluster) ?? this.#scope.mayKnow(cluster);
    this.#clusterDecisions.set(cluster, known);
    return known;
  }

  /**
   * Switches to a new scope. Returns whether the decision changed for a known
   * app.
   */
  replace(scope: Scope): boolean {
    const before = new Map(this.#appDecisions);
    this.#appDecisions.clear();
    this.#clusterDecisions.clear();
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
