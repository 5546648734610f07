import {
  AppInputs,
  AppView,
  PodFacts,
  ResourceName,
  TimelineEntry,
} from '../common';

/** The inputs and the resulting view of an app at one moment. */
export interface Observation {
  inputs: AppInputs;
  view: AppView;
  /** The StatefulSet's pods by ordinal. */
  pods: ReadonlyMap<number, PodFacts>;
}

/**
 * A timeline entry with the mark that caused it. Another backend that observes
 * the same change gets the same mark and value, so the entry is not recorded
 * twice.
 */
export interface TimelineChange {
  /** The key of the mark in `TimelineMarks`. */
  mark: string;
  /** The new value. Absent if the mark was removed. */
  value?: string;
  entry: TimelineEntry;
}

/**
 * The last observed value of everything that a timeline tracks, such as a
 * replica's pod, the leader or a PVC's phase. Values are strings, so they can
 * be stored.
 */
export type TimelineMarks = ReadonlyMap<string, string>;

/** Whether the data of a resource is complete and current. */
export function isKnown(
  { freshness }: AppInputs,
  resource: ResourceName,
): boolean {
  return freshness.some(
    item => item.resource === resource && item.state === 'live',
  );
}

/** A change in a tracked value. */
export interface TrackChange {
  subject: string;
  /** Left out where the subject is new. */
  from?: string;
  /** Left out where the subject is gone. */
  to?: string;
}

/** A timeline entry whose timestamp defaults to that of the observation. */
export type EntryDraft = Omit<TimelineEntry, 'at'> & { at?: string };

/**
 * One kind of value that a timeline tracks. The track's first observation only
 * sets the baseline and creates no entries.
 */
export interface Track {
  name: string;
  /**
   * The current value of each subject. A subject with the value `undefined`
   * exists but is unknown, and keeps its mark. Returns `undefined` if the whole
   * track is unknown.
   */
  read(
    now: Observation,
    before: (subject: string) => string | undefined,
  ): ReadonlyMap<string, string | undefined> | undefined;
  /**
   * The entry for a change, or `undefined` if the change is not worth showing.
   *
   * @param seen - The result of `read`.
   */
  describe(
    change: TrackChange,
    now: Observation,
    seen: ReadonlyMap<string, string | undefined>,
  ): EntryDraft | undefined;
  /** Whether the first observation also creates an entry. */
  tellsFirst?: boolean;
}
