import { cleanText } from '../lib/text';

/** Longest text of a line that is kept. */
const MAX_LENGTH = 4096;

const LINE =
  /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)(?: (.*))?$/s;

/**
 * A line as `kubectl logs --timestamps` prints it; nothing where it has no
 * instant, as the words have with which a kubelet breaks off. Nodes write
 * instants in their own time zone.
 *
 * @public
 */
export function parseLogLine(
  line: string,
): { time: string; text: string } | undefined {
  const [, seconds, fraction = '', zone, text = ''] = LINE.exec(line) ?? [];
  const instant = zone === 'Z' ? seconds : inUtc(`${seconds}${zone}`);
  if (!instant) return undefined;
  return {
    time: `${instant}.${fraction.padEnd(9, '0')}Z`,
    text: cleanText(text.replace(/\r$/, ''), MAX_LENGTH),
  };
}

function inUtc(instant: string): string | undefined {
  const date = new Date(instant);
  return Number.isNaN(date.getTime())
    ? undefined
    : date.toISOString().slice(0, 19);
}
