import { LogStreamMessage } from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../clock/Clock';
import { AppLog } from '../logs/AppLog';
import { HEARTBEAT_MS } from './streamApp';
import { Wakeup } from '../lib/async';

/** Lines are gathered for this long before they are sent. */
const LOG_BATCH_MS = 100;

/**
 * What an app's containers write. As in `streamApp` nothing is queued: a reader
 * is a position in what is kept for all, and whoever is too slow is told how
 * many lines were left out.
 */
export async function* streamLogs(options: {
  log: AppLog;
  clock: Clock;
  after?: number;
  signal: AbortSignal;
}): AsyncGenerator<LogStreamMessage> {
  const { log, clock, signal, after } = options;
  const wakeup = new Wakeup(clock, signal);
  const unsubscribe = log.subscribe(() => wakeup.notify());
  let position = after ?? log.start;
  let toldSources = 0;
  let quiet = true;
  try {
    if (!log.hasSeen(position)) {
      const reason = 'What was written since is no longer known.';
      yield { type: 'resync', revision: log.end, reason };
      position = log.end;
    }
    while (!signal.aborted) {
      if (log.isGone) {
        const reason = 'The StatefulSet is gone.';
        yield { type: 'gone', revision: position, reason };
        return;
      }
      const { entries, leftOut, next } = log.read(position);
      const sources =
        log.sourcesVersion === toldSources ? undefined : log.sources();
      toldSources = log.sourcesVersion;
      position = next;
      if (entries.length > 0 || sources) {
        yield {
          type: 'entries',
          revision: position,
          entries,
          ...(leftOut > 0 && { leftOut }),
          ...(sources && { sources }),
        };
      } else if (quiet) {
        yield { type: 'heartbeat', revision: position };
      }
      if (position < log.end) continue;
      quiet = !(await wakeup.sleep(HEARTBEAT_MS));
      if (!quiet) await wakeup.pause(LOG_BATCH_MS);
    }
  } finally {
    unsubscribe();
  }
}
