import {
  AppRef,
  AppSummary,
  AppView,
  StatefulSetFacts,
  stringifyAppRef,
  summarizeApp,
} from '@stateful-apps/backstage-plugin-common';
import { Clock, wholeSeconds } from '../lib/clock';

/** What is kept of one app: its newest view, its row, and the set it was made from. */
export interface AppRecord {
  view: AppView;
  summary: AppSummary;
  /** Revision of the fleet at which the row last changed. */
  rowRevision: number;
  /** Labels and annotations of it decide which entities the app belongs to. */
  statefulSet: StatefulSetFacts;
}

/** What the subscribers of an `AppStore` are told. */
export type AppChange =
  | {
      type: 'changed';
      ref: AppRef;
      revision: number;
      record: AppRecord;
      /** Whether the row of the fleet page differs too. */
      rowChanged: boolean;
    }
  | { type: 'removed'; ref: AppRef; revision: number; reason: string };

/** Fields that move with time alone. */
const CLOCKS: ReadonlySet<string> = new Set([
  'revision',
  'asOf',
  'at',
  'probedAt',
  'changedAt',
]);

/**
 * Consul's autopilot calls a server unhealthy from 200 ms without contact to
 * the leader. Below that the number is the jitter of its heartbeats.
 */
const CONTACT_THRESHOLD_MS = 200;

/**
 * Whether two views say the same, whenever they were made. A change of this
 * kind reaches viewers with the next real one; their ages come from heartbeats.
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
  const left = new Map(Object.entries(a));
  const right = new Map(Object.entries(b));
  for (const key of new Set([...left.keys(), ...right.keys()])) {
    if (CLOCKS.has(key)) continue;
    if (key === 'lastContactMs') {
      if (contact(left.get(key)) !== contact(right.get(key))) return false;
    } else if (!equalIgnoringTimestamps(left.get(key), right.get(key))) {
      return false;
    }
  }
  return true;
}

function contact(value: unknown): unknown {
  return typeof value === 'number' && value < CONTACT_THRESHOLD_MS ? 0 : value;
}

/** Removals that a reader who comes back can still be told one by one. */
const MAX_REMOVALS = 1000;

/** By so much another replica may notice later what has changed: servers of healthy apps are asked once a minute. */
const BEHIND_MS = 2 * 60_000;

/** What changed since a revision. */
export interface ChangesSince {
  changed: AppRecord[];
  /** As they were when they went. */
  removed: AppRecord[];
}

/**
 * The present state of every app of every cluster, with one revision that
 * grows over all of them.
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
   * Keeps a newly assessed view. Its revision is set here: a new one if it says
   * something else than the last, the last one if only time has passed.
   */
  put(view: AppView, statefulSet: StatefulSetFacts): AppRecord {
    const key = stringifyAppRef(view.ref);
    const last = this.#records.get(key);
    const same = last !== undefined && equalIgnoringTimestamps(last.view, view);
    const revision = same ? last.view.revision : this.#next();
    const current: AppView = { ...view, revision };
    const summary = this.#row(current, last?.summary);
    const rowChanged = !last || !equalIgnoringTimestamps(last.summary, summary);
    const record: AppRecord = {
      view: current,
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

  /** Forgets an app whose StatefulSet is gone, or whose cluster is no longer read. */
  remove(ref: AppRef, reason: string): void {
    const record = this.get(ref);
    if (!record) return;
    this.#records.delete(stringifyAppRef(ref));
    const revision = this.#next();
    this.#removals.push({ record, revision });
    if (this.#removals.length > MAX_REMOVALS) {
      this.#forgotten = this.#removals.shift()!.revision;
    }
    this.#emit({ type: 'removed', ref, revision, reason });
  }

  /**
   * From where on a reader is told who has this revision, maybe of another
   * replica, which had yet to notice what was known here by then. Revisions are
   * instants, as long as there are no more changes than milliseconds.
   */
  resumeAt(revision: number): number {
    if (revision < this.#forgotten) return revision;
    const known = Math.min(revision, this.#revision) - BEHIND_MS;
    return Math.max(known, this.#forgotten);
  }

  /** Rows and removals after a revision; left out when they are no longer known. */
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

  /** Tells of every change after this call; the answer ends it. */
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
    // What was not known until now may have been so for long.
    if (last.state === 'unknown' && !last.changedAt) return undefined;
    return wholeSeconds(view.asOf);
  }

  #emit(change: AppChange): void {
    for (const listener of [...this.#listeners]) listener(change);
  }
}
