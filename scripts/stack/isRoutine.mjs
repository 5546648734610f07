import { stripVTControlCharacters } from 'node:util';

const ROUTINE = [
  /^$/,
  /^Load(ed|ing) config from /,
  /^<i> \[(webpack|rspack)-dev-(server|middleware)\] /,
  /^Rspack compiled successfully/,
];

/** Whether a development server's line only reports progress. An unknown line may be an error. */
export function isRoutine(line) {
  const text = stripVTControlCharacters(line).trim();
  return ROUTINE.some(pattern => pattern.test(text));
}

/** The start of a backend's log entry: timestamp, plugin and level. */
const ENTRY = /^\d{4}-\d\d-\d\dT\S+ \S+ (debug|info|warn|error) /;

/**
 * `isRoutine` for a backend, whose log entries can have several lines.
 *
 * @returns {(line: string, isStderr: boolean) => boolean}
 */
export function createRoutineFilter() {
  let level;
  return (line, isStderr) => {
    // A crash is printed to stderr, and continues no entry.
    if (isStderr) return isRoutine(line);
    level = ENTRY.exec(stripVTControlCharacters(line))?.[1] ?? level;
    if (line.startsWith('Change detected')) level = undefined;
    return level === 'debug' || level === 'info' || isRoutine(line);
  };
}
