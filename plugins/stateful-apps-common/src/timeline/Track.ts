import { TimelineEntry } from '../model';
import { Observation } from './Observation';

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
