import { connectionsTo } from '../backend/connectionsTo';
import { Skip } from '../Report';
import { Run } from '../Run';
import { eventually } from '../settle';

const STREAMS = 100;
/** Fewer than one caller may hold open at once. */
const AT_ONCE = 25;
/** Connections kept alive for the next request may stay; those of streams may not. */
const SPARE = 5;

/**
 * Opens many streams at a path and aborts them. None may stay open at the API
 * server.
 */
export async function leaveNothingOpen(
  run: Run,
  what: string,
  path: string,
): Promise<void> {
  const check = `${STREAMS} aborted ${what} leave nothing open at the API server`;
  await run.report.check(check, async () => {
    const before = connectionsTo(run.backendPid, run.apiServer);
    if (before === undefined) {
      throw new Skip('connections can be counted on Linux only');
    }
    let most = before;
    for (let opened = 0; opened < STREAMS; opened += AT_ONCE) {
      const aborts = await openStreams(run, path);
      most = Math.max(most, connectionsTo(run.backendPid, run.apiServer) ?? 0);
      for (const abort of aborts) abort.abort();
    }
    const after = await eventually(30_000, async () => {
      const now = connectionsTo(run.backendPid, run.apiServer) ?? 0;
      if (now > before + SPARE) {
        throw new Error(`${before} connections before, ${now} after`);
      }
      return now;
    });
    return `connections before ${before}, at most ${most}, after ${after}`;
  });
}

function openStreams(run: Run, path: string): Promise<AbortController[]> {
  return Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      const abort = new AbortController();
      const response = await run.api.fetch(path, { signal: abort.signal });
      if (!response.ok) {
        throw new Error(`${response.status} ${await response.text()}`);
      }
      return abort;
    }),
  );
}
