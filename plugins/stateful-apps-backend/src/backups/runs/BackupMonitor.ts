import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { Clock } from '../../lib/clock';
import { AppRecord } from '../../status/AppStore';
import { Alert, BackupNotifier, NoticeTimers } from './BackupNotifier';
import { BackupState } from './BackupStates';
import { BackupStatuses, KnownStatus } from './BackupStatuses';

/** The status of an app's backups or scheduled snapshots. */
export interface Reading {
  known: KnownStatus;
  /** Absent if the owners hear of neither a problem nor a recovery. */
  alert?: Alert;
}

interface Watched extends NoticeTimers {
  ref: AppRef;
}

/** Keeps each app's backup status current, and passes it to the notifier. */
export class BackupMonitor {
  readonly #watched = new Map<string, Watched>();
  readonly #sending = new Set<Promise<void>>();

  constructor(
    private readonly options: {
      statuses: BackupStatuses;
      notifier: BackupNotifier;
      clock: Clock;
    },
  ) {}

  observe(
    record: AppRecord,
    state: BackupState,
    { known, alert }: Reading,
  ): void {
    const { statuses, notifier, clock } = this.options;
    const { ref } = record.view;
    const watched = this.#watched.get(keyOf(record)) ?? { ref };
    this.#watched.set(keyOf(record), watched);
    statuses.set(ref, appUidOf(record.statefulSet), known, clock.elapsed());
    if (!alert) return;
    // A slow catalog must not delay the next app's backup.
    const sending = notifier.notify(record, state, alert, watched);
    this.#sending.add(sending);
    void sending.then(() => this.#sending.delete(sending));
  }

  /** Waits for the notifications that are being sent, which are already recorded as sent. */
  async stop(): Promise<void> {
    await Promise.all(this.#sending);
  }

  /** Forgets every app but these. */
  retain(records: readonly AppRecord[]): void {
    const keys = new Set(records.map(keyOf));
    const names = new Set(records.map(it => stringifyAppRef(it.view.ref)));
    for (const [key, { ref }] of this.#watched) {
      if (keys.has(key)) continue;
      this.#watched.delete(key);
      if (!names.has(stringifyAppRef(ref))) this.options.statuses.forget(ref);
    }
  }
}

/** A renamed or copied cluster has the same UIDs. */
function keyOf({ view, statefulSet }: AppRecord): string {
  return `${view.ref.cluster} ${appUidOf(statefulSet)}`;
}
