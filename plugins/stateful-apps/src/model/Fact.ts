import { Evidence } from '@stateful-apps/backstage-plugin-common';
import { Tone } from './appearance';
import { formatTime } from './format';
import { visibleSentence, visibleText } from './text';

/** Where a value was read. */
interface FactSource {
  /** `Kind/name`, or `Consul/<server>`. */
  object: string;
  /** Path of the field, or the endpoint. */
  field: string;
  /** When the value was read. Default: the time of the view. */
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
  /** The role of a leader or primary, which is drawn as a badge. */
  isLeader?: boolean;
  /** A timestamp whose age is shown after the text. */
  since?: string;
  /** Used and total amount, for a thin gauge under the text. */
  gauge?: { used: number; whole: number };
  /**
   * The value changes even in an idle app, so its changes are not highlighted.
   */
  restless?: boolean;
  /** The text on the condensed board. */
  brief?: string;
  /** Extra text for the tooltip. */
  detail?: string;
  sources: FactSource[];
}

/**
 * Creates a fact, by default with the plain tone. Timestamps in its text are
 * converted to local time.
 */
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
    at: formatTime(at ?? asOf, { seconds: true }),
  }));
}
