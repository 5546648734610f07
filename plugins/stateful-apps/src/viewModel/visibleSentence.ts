import { formatTime } from './formatTime';
import { visibleText } from '../model/text';

const INSTANT = /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** A sentence of the backend as it may be shown: its instants are those of the reader's clock, as all others on the page. */
export function visibleSentence(sentence: string): string {
  return visibleText(sentence).replace(INSTANT, instant => formatTime(instant));
}
