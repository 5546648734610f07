import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { BackupLookup } from '../../state/sources';
import { BackupSettings, isActive, scheduleOf, whyDisabled } from '../settings';

type Known = Omit<NonNullable<AppInputs['backups']>, 'isScheduled'>;

/** The last known status of each app's backups, for its live view. */
export class BackupStatuses implements BackupLookup {
  readonly #known = new Map<string, { setUid: string; known: Known }>();
  readonly #checkedAt = new Map<string, number>();
  readonly #listeners = new Set<(ref: AppRef) => void>();

  constructor(private readonly settings: BackupSettings) {}

  of(ref: AppRef, set: StatefulSetFacts): AppInputs['backups'] {
    if (whyDisabled(this.settings, ref, set)) return undefined;
    const entry = this.#known.get(stringifyAppRef(ref));
    return {
      ...(entry?.setUid === appUidOf(set) && entry.known),
      isScheduled: isActive(scheduleOf(this.settings, set)),
    };
  }

  /** When the status was last read from the database, by `Clock.elapsed`. */
  checkedAt(ref: AppRef): number | undefined {
    return this.#checkedAt.get(stringifyAppRef(ref));
  }

  set(ref: AppRef, setUid: string, known: Known, checkedAt: number): void {
    const key = stringifyAppRef(ref);
    this.#checkedAt.set(key, checkedAt);
    if (isDeepStrictEqual(this.#known.get(key), { setUid, known })) return;
    this.#known.set(key, { setUid, known });
    for (const listener of this.#listeners) listener(ref);
  }

  forget(ref: AppRef): void {
    this.#known.delete(stringifyAppRef(ref));
    this.#checkedAt.delete(stringifyAppRef(ref));
  }

  subscribe(listener: (ref: AppRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
