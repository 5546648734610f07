import { Evidence } from '@stateful-apps/backstage-plugin-common';
import { formatTime } from './format';
import { visibleSentence, visibleText } from './text';

/** How a value is to be taken; always shown with words, and with a sign unless plain or quiet. */
export type Tone =
  | 'plain'
  | 'quiet'
  | 'good'
  | 'busy'
  | 'unknown'
  | 'warn'
  | 'bad';

/** Where a value was read. */
interface FactSource {
  /** `Kind/name`, or `Consul/<server>`. */
  object: string;
  /** Path of the field, or the endpoint. */
  field: string;
  /** The instant; left out where it is that of the view. */
  at?: string;
}

/** One value on the board, ready to be shown. */
export interface Fact {
  /** Stable among the facts of one cell. */
  key: string;
  text: string;
  tone: Tone;
  /** A name, an address or another literal. */
  literal?: boolean;
  /** An instant; how long ago it was is shown after the text. */
  since?: string;
  /** Used and whole, for a thin gauge under the text. */
  gauge?: { used: number; whole: number };
  /** Moves while nothing happens to the app: its changes call for no attention. */
  restless?: boolean;
  /** More about it, for the reader who asks. */
  detail?: string;
  sources: FactSource[];
}

/** A plain fact; `more` changes what is special about it. Instants in its words become those of the reader's clock. */
export function createFact(
  key: string,
  text: string,
  source: FactSource | FactSource[],
  more: Partial<Fact> = {},
): Fact {
  return {
    tone: 'plain',
    ...more,
    key,
    text: visibleSentence(text),
    detail:
      more.detail === undefined ? undefined : visibleSentence(more.detail),
    sources: Array.isArray(source) ? source : [source],
  };
}

/** Facts as rows of text. */
export function evidenceRows(
  evidence: readonly Evidence[],
  asOf: string,
): Array<{
  key: string;
  object: string;
  field: string;
  value: string;
  at: string;
}> {
  return evidence.map(({ object, field, value, at }, index) => ({
    key: `${index}/${object}/${field}`,
    object: visibleText(object),
    field: visibleText(field),
    value: visibleText(value),
    at: formatTime(at ?? asOf),
  }));
}
