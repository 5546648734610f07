import {
  AppSummary,
  decodeIdentityStates,
} from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { stateAppearance } from './appearance';
import { formatTime } from './format';

// Control characters, marks that turn the direction of text, and characters without width:
// each can make a name look like another one.
const DECEPTIVE =
  // Control characters are what it looks for.
  // eslint-disable-next-line no-control-regex
  /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

/** As much as the backend leaves of a line of a log. */
const MAX_LENGTH = 4_096;

/** Foreign text as it may be shown: characters that deceive the eye are spelt out, and it is cut where it is too long to read. */
export function visibleText(text: string): string {
  const cut = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
  return cut.replace(DECEPTIVE, character => {
    if (character === '\n' || character === '\t' || character === '\r') {
      return ' ';
    }
    const code = character.charCodeAt(0).toString(16).toUpperCase();
    return `⟨U+${code.padStart(4, '0')}⟩`;
  });
}

const INSTANT = /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** A sentence of the backend as it may be shown: its instants are those of the reader's clock, as all others on the page. */
export function visibleSentence(sentence: string): string {
  return visibleText(sentence).replace(INSTANT, instant => formatTime(instant));
}

/** A verdict's sentence as it follows the word of its state, without saying that word twice. */
export function sentenceAfter(word: string, sentence: string): string {
  const lead = `${word}.`;
  const text = visibleSentence(sentence);
  if (text.startsWith(`${word}: `)) {
    const reason = text.slice(lead.length).trimStart();
    return reason.charAt(0).toUpperCase() + reason.slice(1);
  }
  return text.startsWith(lead) && text.length > lead.length
    ? text.slice(lead.length).trimStart()
    : text;
}

/** What a row says after the word of its state; the row of a healthy app may leave it to us. */
export function summarySentence(summary: AppSummary, t: Translate): string {
  const { state, sentence, canLose, identities } = summary;
  if (sentence !== undefined) {
    return sentenceAfter(stateAppearance(state, t).word, sentence);
  }
  if (canLose === 0) return t('fleet.healthyCanLoseNone');
  if (canLose !== undefined)
    return t('fleet.healthyCanLose', { count: canLose });
  const count = decodeIdentityStates(identities).length;
  return t('fleet.healthyReady', { count });
}

/** These bind no tighter than `&&`: what stands behind them would run after a failure. */
const LOOSE = / (&|\|\|) /;

/** Commands to be pasted as one, which end at the first that fails: a shell would go on with the next line. */
export function commandBlock(commands: readonly string[]): string {
  return commands
    .map(command => (LOOSE.test(command) ? `{ ${command}; }` : command))
    .join(' &&\n');
}
