import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  lossOfRun,
  withoutStoredOutput,
} from '@stateful-apps/backstage-plugin-common/internal';
import { callApps } from '../errors';
import { readProgress, RepairContext } from './context';
import { pollUntil } from '../wait';

/** Logs each step of a repair once when it starts, and then its new notes. */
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
      const logged = this.#notes.get(index) ?? 0;
      for (const { text } of notes.slice(logged)) {
        this.#logger.info(`      ${text}`);
      }
      this.#notes.set(index, notes.length);
    }
  }
}

const INTERVAL_MS = 1_000;

/**
 * Repair steps time out earlier. This limit ends a task whose backend is gone.
 */
const LONGEST_MS = 2 * 3_600_000;

/**
 * Logs a repair's progress until it ends. Transient read errors are logged and
 * retried.
 *
 * @throws Error if reading fails permanently, or the repair does not end.
 */
export async function followRun(
  ref: AppRef,
  id: string,
  context: RepairContext,
): Promise<RepairRun> {
  const { apps, clock, logger, signal } = context;
  const log = new RunLog(logger);
  const ended = await pollUntil(
    async () => {
      // Users without the logs permission can read a task's log and output.
      const run = withoutStoredOutput(
        await callApps(`Cannot follow repair ${id}`, () =>
          readProgress(context, it => apps.getRepair(ref, id, it)),
        ),
      );
      log.log(run);
      return run.state === 'running' ? undefined : run;
    },
    {
      clock,
      signal,
      logger,
      intervalMs: INTERVAL_MS,
      deadline: clock.now() + LONGEST_MS,
    },
  );
  if (ended) return ended;
  throw new Error(
    `Repair ${id} has not finished and may still be running. Check the app's tab.`,
  );
}

/** Why a run did not complete, and what it lost. */
export function describeStop(run: RepairRun): string {
  const { ref, state, why, plan } = withoutStoredOutput(run);
  const end =
    state === 'needs-person'
      ? 'stopped and requires manual action'
      : 'stopped early';
  const loss = plan.loss ? `\n\n${lossOfRun(run)}` : '';
  return `The repair of ${stringifyAppRef(ref)} ${end}: ${why}${loss}`;
}

/** @throws Error with the reason and the data loss, unless the repair completed. */
export function requireDone(run: RepairRun): void {
  if (run.state !== 'done') throw new Error(describeStop(run));
}
