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
 * - `entries`: new lines, roughly sorted by time; lines of a container that was
 * unreachable can arrive late. `leftOut` counts lines that were dropped because
 * they arrived too fast. `sources` is set in the first message and when it
 * changes.
 * - `resync`: the lines since `after` are no longer available. Request the logs
 * again.
 *
 * @public
 */
export type LogStreamMessage =
  | {
      type: 'entries';
      revision: number;
      entries: LogEntry[];
      leftOut?: number;
      sources?: LogSourceView[];
    }
  | { type: 'heartbeat'; revision: number }
  | { type: 'resync'; revision: number; reason: string }
  | { type: 'gone'; revision: number; reason: string }
  | { type: 'error'; revision: number; message: string };
