import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  SnapshotScheduleInputs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { BackupLookup } from '../../status/sources';
import { BackupSettings, isActive, scheduleOf, whyDisabled } from '../settings';
import { SnapshotSettings, whyNoSnapshots } from '../volumes/settings';

export type KnownStatus = Omit<
  NonNullable<AppInputs['backups']>,
  'isScheduled'
> &
  Pick<SnapshotScheduleInputs, 'lastError' | 'unsupported'>;

/** The last known status of each app's backups or scheduled snapshots, for its live view. */
export class BackupStatuses implements BackupLookup {
  readonly #known = new Map<string, { setUid: string; known: KnownStatus }>();
  readonly #checkedAt = new Map<string, number>();
  readonly #listeners = new Set<(ref: AppRef) => void>();

  constructor(
    private readonly settings: BackupSettings,
    private readonly snapshotSettings?: SnapshotSettings,
  ) {}

  of(ref: AppRef, set: StatefulSetFacts): AppInputs['backups'] {
    if (whyDisabled(this.settings, ref, set)) return undefined;
    return {
      ...this.#knownOf(ref, set),
      isScheduled: isActive(scheduleOf(this.settings, set)),
    };
  }

  snapshotScheduleOf(
    ref: AppRef,
    set: StatefulSetFacts,
  ): SnapshotScheduleInputs | undefined {
    const settings = this.snapshotSettings;
    if (!settings || set.app.kind === 'consul') return undefined;
    const disabled = whyNoSnapshots(settings, ref);
    const schedule = scheduleOf(disabled ? {} : settings, set);
    const written = schedule && {
      text: schedule.text,
      source: schedule.source,
    };
    if (disabled) return { ...written, state: 'off', disabled };
    if (!schedule || schedule.parsed.type === 'off')
      return { ...written, state: 'off' };
    const { last, daily, weekly } = settings.retention;
    return {
      ...written,
      maxSets: last + daily + weekly,
      ...this.#knownOf(ref, set),
      ...(schedule.parsed.type === 'invalid'
        ? { state: 'invalid', error: schedule.parsed.error }
        : { state: 'active' }),
    };
  }

  /** When the status was last read from the database, by `Clock.elapsed`. */
  checkedAt(ref: AppRef): number | undefined {
    return this.#checkedAt.get(stringifyAppRef(ref));
  }

  set(
    ref: AppRef,
    setUid: string,
    known: KnownStatus,
    checkedAt: number,
  ): void {
    const key = stringifyAppRef(ref);
    this.#checkedAt.set(key, checkedAt);
    const before = this.#known.get(key) ?? { setUid, known: {} };
    if (isDeepStrictEqual(before, { setUid, known })) return;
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

  #knownOf(ref: AppRef, set: StatefulSetFacts): KnownStatus {
    const entry = this.#known.get(stringifyAppRef(ref));
    return entry?.setUid === appUidOf(set) ? entry.known : {};
  }
}
