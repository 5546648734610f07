import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { explainError } from '../log/explainError';
import { isTransient } from '../wait/mayPass';
import { pollUntil } from './wait';
import { RepairContext } from '../repair/RepairContext';
import { RunLog } from '../repair/RunLog';

const INTERVAL_MS = 1_000;

/** Each step gives up by itself before; this ends a task whose backend is gone. */
const LONGEST_MS = 2 * 3_600_000;

/**
 * Tells a repair as it goes, until it has ended. A read that fails is told and
 * tried again.
 *
 * @throws Error where it may not be read, or does not end.
 */
export async function followRepair(
  ref: AppRef,
  id: string,
  context: RepairContext,
): Promise<RepairRun> {
  const { apps, clock, credentials, logger, signal } = context;
  const log = new RunLog(logger);
  let failure: string | undefined;
  const ended = await pollUntil(
    async () => {
      let run: RepairRun;
      try {
        run = await apps.getRepair(ref, id, { credentials, signal });
      } catch (error) {
        signal?.throwIfAborted();
        const message = explainError(error);
        if (!isTransient(error)) {
          throw new Error(`Repair ${id} cannot be followed: ${message}`, {
            cause: error,
          });
        }
        if (message !== failure) logger.warn(`  ${message} Asking again.`);
        failure = message;
        return undefined;
      }
      failure = undefined;
      log.log(run);
      return run.state === 'running' ? undefined : run;
    },
    {
      clock,
      signal,
      intervalMs: INTERVAL_MS,
      deadline: clock.now() + LONGEST_MS,
    },
  );
  if (ended) return ended;
  throw new Error(`Repair ${id} has not ended. Look at it in its tab.`);
}
