import { ShownLogEntry } from '../hooks/logs/LogData';
import { Translate } from '../translations/Translate';
import { visibleText } from '../model/text';

/** What an entry says that is no line of a log; nothing for one that is. */
export function logNote(
  { note, container, text, leftOut }: ShownLogEntry,
  t: Translate,
): string | undefined {
  if (leftOut) return t('logs.leftOut', { count: leftOut });
  if (note === 'started') return t('logs.started', { container });
  if (note !== 'ended') return undefined;
  return text
    ? t('logs.endedWhy', { container, why: visibleText(text) })
    : t('logs.ended', { container });
}
