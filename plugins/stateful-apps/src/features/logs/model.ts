import {
  LogEntry,
  LogSourceView,
} from '@stateful-apps/backstage-plugin-common';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { ShownLogEntry } from './useLogs';

const two = (value: number) => String(value).padStart(2, '0');

/**
 * A line's timestamp in local time, with milliseconds and a fixed width.
 * Includes the date unless it is today.
 */
export function formatLogTime(instant: string, now = new Date()): string {
  const date = new Date(instant);
  if (Number.isNaN(date.getTime())) return '';
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()]
    .map(two)
    .join(':');
  const milliseconds = String(date.getMilliseconds()).padStart(3, '0');
  const day =
    date.toDateString() === now.toDateString()
      ? ''
      : `${two(date.getMonth() + 1)}-${two(date.getDate())} `;
  return `${day}${time}.${milliseconds}`;
}

/**
 * The text of a gap or a container event. `undefined` for an ordinary log line.
 */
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

const MAX_NAMES = 5;

/** One sentence for each reason why logs cannot be read, with the containers concerned. */
export function logProblems(
  sources: readonly LogSourceView[],
  t: Translate,
): string[] {
  const byMessage = new Map<string, string[]>();
  for (const { pod, container, message } of sources) {
    if (!message) continue;
    const names = byMessage.get(message) ?? [];
    byMessage.set(message, [...names, `${pod} (${container})`]);
  }
  return [...byMessage].map(([message, names]) => {
    const shown = names.slice(0, MAX_NAMES).join(', ');
    const rest = names.length > MAX_NAMES ? ', …' : '';
    return t('logs.unreadable', {
      names: visibleText(`${shown}${rest}`),
      message: visibleText(message),
    });
  });
}

/**
 * Entries as plain text, one per line, each starting with its UTC timestamp.
 */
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

/** The Consul subsystems that logs can be filtered by. */
export const LOG_TOPICS = ['raft', 'serf', 'autopilot'] as const;

/** @see LOG_TOPICS */
export type LogTopic = (typeof LOG_TOPICS)[number];

/** Which logger wrote a line, in Consul's own format or its JSON. */
const LOGGER = /^\S+ \[\w+\] +([\w.]+):|"@module":"([\w.]+)"/;

/** The Consul subsystem that wrote a line, if it is one of `LOG_TOPICS`. */
function logTopicOf(text: string): LogTopic | undefined {
  const [, plain, json] = LOGGER.exec(text) ?? [];
  const parts = (plain ?? json)?.split('.') ?? [];
  // Serf is built on memberlist.
  if (parts.includes('memberlist')) return 'serf';
  return LOG_TOPICS.find(topic => parts.includes(topic));
}

/** The log filters. An empty filter matches everything. */
export interface LogSelection {
  /**
   * Case-insensitive text to find in a line, a pod or container name, or the
   * notes `started` and `ended`.
   */
  search: string;
  pods: readonly string[];
  topics: readonly LogTopic[];
}

/** The matching entries. Gaps are kept unless there is a text filter. */
export function selectLogEntries(
  entries: readonly ShownLogEntry[],
  { search, pods, topics }: LogSelection,
): readonly ShownLogEntry[] {
  const wanted = search.toLowerCase();
  if (!wanted && pods.length === 0 && topics.length === 0) return entries;
  return entries.filter(({ pod, container, note = '', text, leftOut }) => {
    if (leftOut) return !wanted;
    if (pods.length > 0 && !pods.includes(pod)) return false;
    if (topics.length > 0) {
      const topic = logTopicOf(text);
      if (!topic || !topics.includes(topic)) return false;
    }
    // The page shows the note `ended` as "exited".
    const shown = note === 'ended' ? 'ended exited' : note;
    return `${pod} ${container} ${shown} ${text}`
      .toLowerCase()
      .includes(wanted);
  });
}

/** A leading timestamp, as Consul and most other programs write it. */
const TIMESTAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\S*)\s+/;

/** A line normally reaches the container runtime within this time. */
const SAME_MS = 100;

/**
 * A line's text, without its leading timestamp if that matches the time shown
 * beside it.
 */
export function textAfterTime({
  time,
  text,
}: Pick<LogEntry, 'time' | 'text'>): string {
  const [start, own] = TIMESTAMP.exec(text) ?? [];
  if (!start || !own) return text;
  const apart = Math.abs(Date.parse(own) - Date.parse(time));
  return apart < SAME_MS ? text.slice(start.length) : text;
}
