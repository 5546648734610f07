import {
  AppRef,
  RecoveryCheck,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { hasRecovery } from '@stateful-apps/backstage-plugin-common/internal';
import { AppStore } from '../../status/AppStore';

/** The last recovery check of each app on this backend replica. */
export class RecoveryResults {
  readonly #results = new Map<string, { uid: string; check: RecoveryCheck }>();
  readonly #listeners = new Set<(ref: AppRef) => void>();

  constructor(store: AppStore) {
    store.subscribe(change => {
      const key = stringifyAppRef(change.ref);
      const last = this.#results.get(key);
      if (!last) return;
      const record = change.type === 'changed' && change.record;
      if (
        record &&
        record.statefulSet.uid === last.uid &&
        hasRecovery(record.view)
      )
        return;
      this.#results.delete(key);
      if (record) this.#emit(change.ref);
    });
  }

  of(ref: AppRef): RecoveryCheck | undefined {
    return this.#results.get(stringifyAppRef(ref))?.check;
  }

  /** @param uid - Of the StatefulSet that was checked. */
  set(ref: AppRef, uid: string, check: RecoveryCheck): void {
    this.#results.set(stringifyAppRef(ref), { uid, check });
    this.#emit(ref);
  }

  /** Reports each app whose result changed. Returns a function that unsubscribes. */
  subscribe(listener: (ref: AppRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #emit(ref: AppRef): void {
    for (const listener of this.#listeners) listener(ref);
  }
}
