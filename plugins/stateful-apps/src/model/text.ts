import { AppSummary } from '@stateful-apps/backstage-plugin-common';
import {
  decodeIdentityStates,
  replaceTimestamps,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Translate } from '../translations/Translate';
import { appAppearance } from './appearance';
import { formatExactTime, formatTime } from './format';

// Control, bidirectional and zero-width characters can make one name look like
// another.
const DECEPTIVE =
  // Control characters are what it looks for.
  // eslint-disable-next-line no-control-regex
  /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

/** The backend's length limit for a log line. */
const MAX_LENGTH = 4_096;

/**
 * Makes untrusted text safe to read: shows deceptive characters as code points,
 * and truncates very long text.
 */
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

/**
 * A backend sentence for display, with its timestamps in local time like all
 * others on the page.
 */
export function visibleSentence(sentence: string): string {
  return replaceTimestamps(visibleText(sentence), formatTime);
}

/** The tooltip of a sentence: its timestamps in full, if it has any. */
export function exactTimesIn(sentence = ''): string | undefined {
  const times = new Set<string>();
  replaceTimestamps(sentence, instant => {
    times.add(formatExactTime(instant));
    return instant;
  });
  return [...times].join('\n') || undefined;
}

/**
 * A status message without its leading status label, which is shown separately.
 */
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

/**
 * The status message of a list row. The backend can omit it for a healthy app,
 * so it is built here.
 */
export function summarySentence(summary: AppSummary, t: Translate): string {
  const { sentence, canLose, identities } = summary;
  if (sentence !== undefined) {
    return sentenceAfter(appAppearance(summary, t).word, sentence);
  }
  if (canLose === 0) return t('fleet.healthyCanLoseNone');
  if (canLose !== undefined)
    return t('fleet.healthyCanLose', { count: canLose });
  const count = decodeIdentityStates(identities).length;
  return t('fleet.healthyReady', { count });
}

/**
 * These operators bind no tighter than `&&`, so the command after them would
 * run despite an earlier failure.
 */
const LOOSE = / (&|\|\|) /;

/**
 * Joins commands with `&&`, because a shell would run the next pasted line even
 * after a failure.
 */
export function commandBlock(commands: readonly string[]): string {
  return commands
    .map(command => (LOOSE.test(command) ? `{ ${command}; }` : command))
    .join(' &&\n');
}
