import { AppView } from '@stateful-apps/backstage-plugin-common';
import { AppUnderTest } from '../AppUnderTest';
import { refOf, Run } from '../Run';

const LONGEST_MS = 30_000;

/**
 * Makes a change, and returns the milliseconds until the app's event stream
 * shows it.
 */
export async function timeUntilShown(
  run: Run,
  app: AppUnderTest,
  {
    change,
    shows,
  }: {
    change: () => Promise<unknown>;
    shows: (view: AppView) => boolean;
  },
): Promise<number> {
  const stop = new AbortController();
  const timeout = setTimeout(() => stop.abort(), LONGEST_MS);
  try {
    let changed: number | undefined;
    let seen: number | undefined;
    let changing: Promise<unknown> | undefined;
    for await (const message of run.api.events(refOf(run, app), stop.signal)) {
      if (message.type !== 'view') continue;
      changing ??= change().then(() => {
        changed = performance.now();
      });
      if (shows(message.view)) {
        seen = performance.now();
        break;
      }
    }
    await changing;
    if (changed === undefined || seen === undefined) {
      throw new Error('The event stream ended before it showed the change.');
    }
    // The stream may be ahead of the program that made the change.
    return Math.max(0, Math.round(seen - changed));
  } catch (error) {
    if (stop.signal.aborted) {
      throw new Error('The event stream did not show the change in time.');
    }
    throw error;
  } finally {
    clearTimeout(timeout);
    stop.abort();
  }
}
