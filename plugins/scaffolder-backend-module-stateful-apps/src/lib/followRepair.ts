import { LoggerService } from '@backstage/backend-plugin-api';
import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { explainError, isTransient } from './errors';
import { RepairContext } from './repair';
import { pollUntil } from './wait';

/** Tells each step of a repair once when it begins, and what was seen and done since. */
class RunLog {
  readonly #logger: LoggerService;
  #begun = 0;
  readonly #notes = new Map<number, number>();

  constructor(logger: LoggerService) {
    this.#logger = logger;
  }

  log({ plan, steps }: RepairRun): void {
    for (const [index, { startedAt, notes }] of steps.entries()) {
      if (!startedAt) continue;
      if (index >= this.#begun) {
        this.#begun = index + 1;
        const { sentence } = plan.steps[index];
        this.#logger.info(`  ${index + 1}/${steps.length} ${sentence}`);
      }
      const told = this.#notes.get(index) ?? 0;
      for (const { text } of notes.slice(told)) {
        this.#logger.info(`      ${text}`);
      }
      this.#notes.set(index, notes.length);
    }
  }
}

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
          throw new Error(`Cannot follow repair ${id}: ${message}`, {
            cause: error,
          });
        }
        if (message !== failure) logger.warn(`  ${message} Retrying.`);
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
  throw new Error(
    `Repair ${id} has not finished and may still be running. Check the app's tab.`,
  );
}
