import {
  AppInputs,
  AppView,
  PodFacts,
  ResourceName,
  TimelineEntry,
} from '../model';

/** An app at one moment: what was gathered, and what was concluded from it. @internal */
export interface Observation {
  inputs: AppInputs;
  view: AppView;
  /** Pods of the set by their ordinal. */
  pods: ReadonlyMap<number, PodFacts>;
}

/**
 * An entry together with the mark that made it. Whoever else sees the same
 * change finds the same mark with the same value, and needs not tell it again.
 *
 * @public
 */
export interface TimelineChange {
  /** Name of the mark among `TimelineMarks`. */
  mark: string;
  /** Its value from now on; left out where it is gone. */
  value?: string;
  entry: TimelineEntry;
}

/**
 * What was last seen of everything that a timeline follows, by its name: which
 * pod an identity has, who leads, what state a claim is in. Its entries are
 * plain texts, so that they can be stored.
 *
 * @public
 */
export type TimelineMarks = ReadonlyMap<string, string>;

/** Whether what is known of a resource is whole and of now. @internal */
export function isKnown(
  { freshness }: AppInputs,
  resource: ResourceName,
): boolean {
  return freshness.some(
    item => item.resource === resource && item.state === 'live',
  );
}

/** A value that is another one than before. @internal */
export interface TrackChange {
  subject: string;
  /** Left out where the subject is new. */
  from?: string;
  /** Left out where the subject is gone. */
  to?: string;
}

/** An entry, whose instant is that of the observation unless it says otherwise. @internal */
export type EntryDraft = Omit<TimelineEntry, 'at'> & { at?: string };

/**
 * One kind of thing that a timeline follows. What it sees for the first time,
 * or for the first time after the whole kind was not known, is no news.
 *
 * @internal
 */
export interface Track {
  name: string;
  /**
   * The value of each subject now; `undefined` for one that is there and cannot
   * be told now, which changes nothing. No answer at all where nothing of the
   * kind is known now.
   */
  read(
    now: Observation,
    before: (subject: string) => string | undefined,
  ): ReadonlyMap<string, string | undefined> | undefined;
  /**
   * What a change means; no answer where it means nothing to a reader.
   *
   * @param seen - what `read` has answered.
   */
  describe(
    change: TrackChange,
    now: Observation,
    seen: ReadonlyMap<string, string | undefined>,
  ): EntryDraft | undefined;
  /** Whether the first value is news, too. */
  tellsFirst?: boolean;
}
