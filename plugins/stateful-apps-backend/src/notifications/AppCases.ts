import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { AlertCase, ScheduleReport } from '@stateful-apps/engine/notifications';
import { Clock, isoTime } from '../lib/clock';
import { AppRecord, AppStore } from '../status/AppStore';
import { AlertTable } from './AlertTable';

/** Clusters load, and outages escalate, over the first minutes. */
const START_MS = 5 * 60_000;

export const FLEET_PAGE = '/stateful-apps';

/** An app, with the subjects of its alerts. */
export interface AppCase extends AlertCase {
  record: AppRecord;
  /** Outlives the StatefulSet. */
  name: string;
  /** A recreated StatefulSet has another, but continues the open alerts. */
  id: string;
}

/** A renamed or copied cluster has the same UIDs. */
export const idOf = ({ cluster }: AppRef, uid: string): string =>
  `${cluster} ${uid}`;

/** Gathers what the rules for owners and for administrators read. */
export class AppCases {
  #known = new Set<string>();
  #cached?: { at: string; revision: number; cases: AppCase[] };

  constructor(
    private readonly options: {
      apps: AppStore;
      table: AlertTable;
      reportOf(record: AppRecord): ScheduleReport | undefined;
      delayMs: number;
      clock: Clock;
    },
  ) {}

  /** When alerts first ran on this database, or after its upgrade, and when those first minutes end. */
  startOf(subject: 'first' | 'upgrade'): { at: number; endsAt: number } {
    const row = this.options.table.get({ kind: 'start', subject });
    const at = row ? Date.parse(row.at) : -Infinity;
    return { at, endsAt: at + START_MS };
  }

  all(): AppCase[] {
    const { apps, reportOf, delayMs, clock } = this.options;
    const now = isoTime(clock);
    const { revision } = apps;
    if (this.#cached?.at === now && this.#cached.revision === revision)
      return this.#cached.cases;
    const isUpgrading = clock.now() < this.startOf('upgrade').endsAt + START_MS;
    const known = this.#known;
    this.#known = new Set();
    const cases = [...apps.records()].map(record => {
      const { view, statefulSet } = record;
      const id = idOf(view.ref, appUidOf(statefulSet));
      const wasKnown = known.has(id) || view.verdict.state !== 'unknown';
      if (wasKnown) this.#known.add(id);
      const name = stringifyAppRef(view.ref);
      const schedule = reportOf(record);
      return {
        record,
        view,
        id,
        name,
        now,
        delayMs,
        wasKnown,
        isUpgrading,
        schedule,
      };
    });
    this.#cached = { at: now, revision, cases };
    return cases;
  }
}
