import { StreamError } from './streams';

/**
 * One log line of a container, or a note that the container started or stopped.
 *
 * @public
 */
export interface LogEntry {
  /**
   * ISO 8601 in UTC with nanoseconds, by the clock of the pod's node. The
   * length is fixed, so timestamps sort as strings.
   * @remarks `pattern: '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z$'`
   */
  time: string;
  pod: string;
  container: string;
  /**
   * The line without terminal sequences and control characters, truncated to
   * 4096 characters with `…`. For a note: why the container stopped, if known.
   * @remarks `maxLength: 4096`
   */
  text: string;
  /** Marks a container start or exit. Absent for a log line. */
  note?: 'started' | 'ended';
}

/** A container whose log is read. @public */
export interface LogSourceView {
  pod: string;
  container: string;
  state: 'opening' | 'open' | 'ended' | 'failed';
  /** With `failed`: why the log cannot be read, and how to fix that. */
  message?: string;
}

/**
 * Response of `GET /apps/{cluster}/{namespace}/{name}/logs`: the latest lines
 * of all containers, sorted by time.
 *
 * @public
 */
export interface LogsView {
  /** Pass this as `after` to continue with the stream. */
  revision: number;
  sources: LogSourceView[];
  entries: LogEntry[];
}

/**
 * Messages of an app's log stream. Each has the revision from which to resume
 * (`?after=`).
 *
 * @public
 */
export type LogStreamMessage =
  | {
      type: 'entries';
      revision: number;
      /**
       * Roughly sorted by time. Lines from a container that was unreachable may arrive
       * later.
       */
      entries: LogEntry[];
      /**
       * Number of earlier entries that were skipped because the client read too slowly.
       * @remarks `minimum: 1`
       */
      leftOut?: number;
      /** All sources, sent when one changes. */
      sources?: LogSourceView[];
    }
  | {
      /** No new lines. */
      type: 'heartbeat';
      revision: number;
    }
  | {
      /** Request the logs again. */
      type: 'resync';
      revision: number;
      reason: string;
    }
  | {
      /** The StatefulSet was deleted; the stream ends. */
      type: 'gone';
      revision: number;
      reason: string;
    }
  | StreamError;

/**
 * Inserts entries into a list that is sorted by time. A new entry follows
 * existing ones with the same timestamp.
 */
export function insertLogEntries<T extends { time: string }>(
  list: readonly T[],
  added: readonly T[],
): T[] {
  const first = added.reduce(
    (earliest, { time }) => (time < earliest ? time : earliest),
    '~',
  );
  let end = list.length;
  while (end > 0 && list[end - 1].time > first) end -= 1;
  // Most entries arrive in order, so only the tail needs sorting.
  const later = [...list.slice(end), ...added].sort(
    (a, b) => Number(a.time > b.time) - Number(a.time < b.time),
  );
  return [...list.slice(0, end), ...later];
}
