import { AppRef, TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { TimelineChange, TimelineMarks } from '@stateful-apps/engine/history';

/** How many entries are kept per app. */
export const MAX_ENTRIES = 500;

/** The stored state of one app's timeline. */
export interface KnownTimeline {
  marks: TimelineMarks;
  /** The ID of the newest entry, or 0. IDs only increase. */
  last: number;
}

/** What one backend replica observed since its last save. */
export interface TimelineDelta {
  /** The changed marks with their new values. `undefined` means removed. */
  marks: ReadonlyMap<string, string | undefined>;
  changes: readonly TimelineChange[];
  seenAt: string;
}

/** Where a page of a timeline ends. */
export interface TimelinePosition {
  at: string;
  id: number;
}

/** One page, newest first. */
export interface TimelinePage {
  items: TimelineEntry[];
  /** Absent on the last page. */
  next?: TimelinePosition;
}

/** Persists timelines across restarts, shared by all backend replicas. */
export interface TimelineStore {
  load(ref: AppRef): Promise<KnownTimeline>;
  /** The apps whose stored status is unknown, each with that status. */
  listUnknown(): Promise<Array<{ ref: AppRef; status: string }>>;

  /**
   * Saves the changes that no other backend replica has saved.
   *
   * @returns the changes that were new, and the ID of the newest entry.
   */
  keep(
    ref: AppRef,
    seen: TimelineDelta,
  ): Promise<{ news: TimelineChange[]; last: number }>;

  /**
   * Saves an entry that no other backend replica can have seen. Returns its ID.
   */
  add(ref: AppRef, entry: TimelineEntry): Promise<number>;

  list(
    ref: AppRef,
    page: { limit: number; before?: TimelinePosition; since?: string },
  ): Promise<TimelinePage>;

  /**
   * Deletes entries older than `before`, and the marks of apps last seen over a
   * year before that time.
   */
  prune(before: string): Promise<void>;
}
