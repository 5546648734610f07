import {
  AppRef,
  AppSummary,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  StatefulSetFacts,
  summarizeApp,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, wholeSeconds } from '../lib/clock';

/** An app's newest view, its fleet row and its StatefulSet. */
export interface AppRecord {
  view: AppView;
  /** The view without the app's runs, for decisions that must see every fault. */
  assessed: AppView;
  summary: AppSummary;
  /** Revision of the fleet at which the row last changed. */
  rowRevision: number;
  /** Its labels and annotations determine the app's entities. */
  statefulSet: StatefulSetFacts;
}

/** The event that subscribers of an `AppStore` receive. */
export type AppChange =
  | {
      type: 'changed';
      ref: AppRef;
      revision: number;
      record: AppRecord;
      /** Whether the row of the fleet page differs too. */
      rowChanged: boolean;
    }
  | {
      type: 'removed';
      ref: AppRef;
      revision: number;
      reason: string;
      /** The app as it was last seen. */ last: AppRecord;
    };

/** Fields that change with time alone. */
const TIME_FIELDS: ReadonlySet<string> = new Set([
  'revision',
  'asOf',
  'at',
  'probedAt',
  'changedAt',
]);

/**
 * Consul's Autopilot marks a server unhealthy after 200 ms without leader
 * contact. Lower values are heartbeat jitter.
 */
const CONTACT_THRESHOLD_MS = 200;

/**
 * Compares views without their timestamps. Clients get new timestamps with the
 * next real change, and compute ages from heartbeats.
 */
function equalIgnoringTimestamps(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    return (
      Array.isArray(a) &&
      Array.isArray(b) &&
      a.length === b.length &&
      a.every((item, index) => equalIgnoringTimestamps(item, b[index]))
    );
  }
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  for (const key of Object.keys(left)) {
    const other = Object.hasOwn(right, key) ? right[key] : undefined;
    if (!equalField(key, left[key], other)) return false;
  }
  return Object.keys(right).every(
    key => Object.hasOwn(left, key) || equalField(key, undefined, right[key]),
  );
}

function equalField(key: string, a: unknown, b: unknown): boolean {
  if (a === b || TIME_FIELDS.has(key)) return true;
  if (key === 'lastContactMs') return contact(a) === contact(b);
  return equalIgnoringTimestamps(a, b);
}

function contact(value: unknown): unknown {
  return typeof value === 'number' && value < CONTACT_THRESHOLD_MS ? 0 : value;
}

/** How many removals are kept for clients that reconnect. */
const MAX_REMOVALS = 1000;

/**
 * How much later another backend replica can notice a change, given that
 * healthy apps are probed once a minute.
 */
const BEHIND_MS = 2 * 60_000;

/** What changed since a revision. */
export interface ChangesSince {
  changed: AppRecord[];
  /** The records as they were when removed. */
  removed: AppRecord[];
}

/**
 * The current state of all apps in all clusters, with one increasing revision.
 */
export class AppStore {
  readonly #clock: Clock;
  readonly #records = new Map<string, AppRecord>();
  readonly #listeners = new Set<(change: AppChange) => void>();
  #removals: Array<{ record: AppRecord; revision: number }> = [];
  #revision: number;
  /** Removals up to this revision are forgotten. */
  #forgotten: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    // Seeded from the clock, so that a restarted backend never counts backwards.
    this.#revision = clock.now();
    this.#forgotten = this.#revision;
  }

  get revision(): number {
    return this.#revision;
  }

  get(ref: AppRef): AppRecord | undefined {
    return this.#records.get(stringifyAppRef(ref));
  }

  records(): Iterable<AppRecord> {
    return this.#records.values();
  }

  /**
   * Stores a newly assessed view and sets its revision. The revision stays the
   * same if only timestamps changed.
   */
  put(
    view: AppView,
    statefulSet: StatefulSetFacts,
    assessed?: AppView,
  ): AppRecord {
    const key = stringifyAppRef(view.ref);
    const last = this.#records.get(key);
    const same = last !== undefined && equalIgnoringTimestamps(last.view, view);
    const revision = same ? last.view.revision : this.#next();
    const current: AppView = { ...view, revision };
    const summary = this.#row(current, last?.summary);
    const rowChanged = !last || !equalIgnoringTimestamps(last.summary, summary);
    const record: AppRecord = {
      view: current,
      assessed: assessed ?? current,
      summary,
      rowRevision: rowChanged ? revision : last.rowRevision,
      statefulSet,
    };
    this.#records.set(key, record);
    if (!last) {
      this.#removals = this.#removals.filter(
        removal => stringifyAppRef(removal.record.view.ref) !== key,
      );
    }
    if (!same) {
      this.#emit({
        type: 'changed',
        ref: view.ref,
        revision,
        record,
        rowChanged,
      });
    }
    return record;
  }

  /**
   * Removes an app whose StatefulSet was deleted, or whose cluster is no longer
   * watched.
   */
  remove(ref: AppRef, reason: string): void {
    const record = this.get(ref);
    if (!record) return;
    this.#records.delete(stringifyAppRef(ref));
    const revision = this.#next();
    this.#removals.push({ record, revision });
    if (this.#removals.length > MAX_REMOVALS) {
      this.#forgotten = this.#removals.shift()!.revision;
    }
    this.#emit({ type: 'removed', ref, revision, reason, last: record });
  }

  /**
   * The revision from which to resume a client. It is earlier than the
   * client's, which may come from a backend replica that lagged behind.
   * Revisions are timestamps as long as there is at most one change per
   * millisecond.
   */
  resumeAt(revision: number): number {
    if (revision < this.#forgotten) return revision;
    const known = Math.min(revision, this.#revision) - BEHIND_MS;
    return Math.max(known, this.#forgotten);
  }

  /**
   * Rows and removals after a revision, or `undefined` if they are no longer
   * available.
   */
  changesSince(revision: number): ChangesSince | undefined {
    if (revision < this.#forgotten) return undefined;
    const changed: AppRecord[] = [];
    for (const record of this.#records.values()) {
      if (record.rowRevision > revision) changed.push(record);
    }
    const removed = this.#removals
      .filter(removal => removal.revision > revision)
      .map(removal => removal.record);
    return { changed, removed };
  }

  /** Reports every later change. Returns a function that unsubscribes. */
  subscribe(listener: (change: AppChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #next(): number {
    this.#revision = Math.max(this.#revision + 1, this.#clock.now());
    return this.#revision;
  }

  #row(view: AppView, last?: AppSummary): AppSummary {
    const summary = summarizeApp(view);
    const changedAt = last && this.#changedAt(view, last);
    return changedAt ? { ...summary, changedAt } : summary;
  }

  #changedAt(view: AppView, last: AppSummary): string | undefined {
    if (last.state === view.verdict.state) return last.changedAt;
    // The first known state may have started long before it was seen.
    if (last.state === 'unknown' && !last.changedAt) return undefined;
    return wholeSeconds(view.asOf);
  }

  #emit(change: AppChange): void {
    for (const listener of [...this.#listeners]) listener(change);
  }
}
