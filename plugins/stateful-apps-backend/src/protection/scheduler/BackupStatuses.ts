import {
  AppRef,
  LossKind,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  SnapshotScheduleInputs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ScheduleReport } from '@stateful-apps/engine/notifications';
import { isDeepStrictEqual } from 'node:util';
import { AppRecord } from '../../status/AppStore';
import { BackupLookup } from '../../status/sources';
import { BackupSettings, isActive, scheduleOf, whyDisabled } from '../settings';
import { SnapshotSettings, whyNoSnapshots } from '../snapshotSettings';

export type KnownStatus = Omit<
  NonNullable<AppInputs['backups']>,
  'isScheduled' | 'error'
> &
  Pick<SnapshotScheduleInputs, 'lastError' | 'unsupported'>;

/** The status of an app's backups or scheduled snapshots. */
export interface Reading {
  known: KnownStatus;
  /** For its owners' alerts. Absent if no schedule applies, or its status is unknown. */
  report?: ScheduleReport;
}

/** The last known status of each app's backups or scheduled snapshots, for its live view. */
export class BackupStatuses implements BackupLookup {
  readonly #readings = new Map<
    string,
    Reading & { setUid: string; checkedAt: number }
  >();
  readonly #listeners = new Set<(ref: AppRef) => void>();

  constructor(
    private readonly settings: BackupSettings,
    private readonly snapshotSettings?: SnapshotSettings,
    readonly mustSurvive?: readonly LossKind[],
  ) {}

  of(ref: AppRef, set: StatefulSetFacts): AppInputs['backups'] {
    if (whyDisabled(this.settings, ref, set)) return undefined;
    const schedule = scheduleOf(this.settings, set);
    return {
      ...this.#readingOf(ref, set)?.known,
      isScheduled: isActive(schedule),
      ...(schedule?.error && { error: schedule.error }),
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
      ...this.#readingOf(ref, set)?.known,
      ...(schedule.error
        ? { state: 'invalid', error: schedule.error }
        : { state: 'active' }),
    };
  }

  reportOf({ view, statefulSet }: AppRecord): ScheduleReport | undefined {
    return this.#readingOf(view.ref, statefulSet)?.report;
  }

  /** When the status was last read from the database, by `Clock.elapsed`. */
  checkedAt(ref: AppRef): number | undefined {
    return this.#readings.get(stringifyAppRef(ref))?.checkedAt;
  }

  set(ref: AppRef, setUid: string, reading: Reading, checkedAt: number): void {
    const key = stringifyAppRef(ref);
    const before = this.#readings.get(key) ?? { setUid, known: {} };
    this.#readings.set(key, { ...reading, setUid, checkedAt });
    if (
      before.setUid === setUid &&
      isDeepStrictEqual(before.known, reading.known)
    )
      return;
    for (const listener of this.#listeners) listener(ref);
  }

  /** Forgets every app but these. */
  retain(keys: ReadonlySet<string>): void {
    for (const key of this.#readings.keys())
      if (!keys.has(key)) this.#readings.delete(key);
  }

  subscribe(listener: (ref: AppRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #readingOf(ref: AppRef, set: StatefulSetFacts): Reading | undefined {
    const entry = this.#readings.get(stringifyAppRef(ref));
    return entry?.setUid === appUidOf(set) ? entry : undefined;
  }
}
