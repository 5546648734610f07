import { ShownLogEntry } from '../hooks/logs/LogData';
import { Translate } from '../translations/Translate';
import { logNote } from './logNote';

/** Entries as plain text, a line each that begins with its instant in UTC. */
export function logText(
  entries: readonly ShownLogEntry[],
  t: Translate,
): string {
  return entries
    .map(entry => {
      const note = logNote(entry, t);
      const parts = [entry.time, entry.pod, entry.container];
      const text = note ? `--- ${note}` : entry.text;
      return `${[...parts, text].filter(Boolean).join(' ')}\n`;
    })
    .join('');
}
