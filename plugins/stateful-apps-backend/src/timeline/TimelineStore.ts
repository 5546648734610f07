import {
  AppRef,
  TimelineChange,
  TimelineEntry,
  TimelineMarks,
} from '@stateful-apps/backstage-plugin-common';

/** Entries that are kept of one app. */
export const MAX_ENTRIES = 500;

/** What is remembered of one app. */
export interface KnownTimeline {
  marks: TimelineMarks;
  /** Number of the newest entry, 0 where there is none; it grows with each. */
  last: number;
}

/** What one replica saw anew. */
export interface TimelineDelta {
  /** Marks that changed, with their values; without one where they are gone. */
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
  /** Left out on the last page. */
  next?: TimelinePosition;
}

/** Keeps timelines beyond the life of the backend, for all its replicas. */
export interface TimelineStore {
  load(ref: AppRef): Promise<KnownTimeline>;

  /**
   * Keeps what another replica has not told already.
   *
   * @returns the changes that were new, and the number of the newest entry.
   */
  keep(
    ref: AppRef,
    seen: TimelineDelta,
  ): Promise<{ news: TimelineChange[]; last: number }>;

  /** Keeps what nobody else can have seen; answers with its number. */
  add(ref: AppRef, entry: TimelineEntry): Promise<number>;

  list(
    ref: AppRef,
    page: { limit: number; before?: TimelinePosition },
  ): Promise<TimelinePage>;

  /** Forgets entries before an instant, and the marks of apps that were not seen in the year before. */
  prune(before: string): Promise<void>;
}
