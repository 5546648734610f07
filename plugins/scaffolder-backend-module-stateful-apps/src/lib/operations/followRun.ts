import { LoggerService } from '@backstage/backend-plugin-api';
import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { callApps } from '../errors';
import { readProgress, TaskContext } from './context';
import { runPath } from './links';
import { describeEnd, describeOldRun, forEveryReader } from './result';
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
 * Only the copy of a volume takes longer. This limit ends a task whose backend is gone.
 */
const LONGEST_MS = 2 * 3_600_000;

/** Reads a run of this task, and tells the tracker. */
export function readRun(
  ref: AppRef,
  id: string,
  context: TaskContext,
): Promise<RepairRun> {
  const { apps, tracker } = context;
  return tracker.read(async signal => {
    tracker.set('unknown', runPath(ref, id));
    const run = await callApps(`Cannot follow ${tracker.noun} ${id}`, () =>
      readProgress({ ...context, signal }, it => apps.getRepair(ref, id, it)),
    );
    tracker.see(run);
    return forEveryReader(run);
  }, context.signal);
}

/**
 * Logs a run's progress until it ends. Transient read errors are logged and
 * retried.
 *
 * @param isOld - whether the run had ended before this attempt began. Its steps are then not logged.
 * @throws Error if reading fails permanently, or the run does not end.
 */
export async function followRun(
  ref: AppRef,
  id: string,
  context: TaskContext,
  isOld?: boolean,
): Promise<RepairRun> {
  const { appUrl, clock, logger, tracker } = context;
  if (isOld) {
    const run = await readRun(ref, id, context);
    logger.warn(describeOldRun(run));
    return run;
  }
  logger.info(
    `Cancelling this task cancels the ${tracker.noun}, until its point of no return. Its page: ${appUrl}${runPath(ref, id)}`,
  );
  const log = new RunLog(logger);
  const deadline = clock.now() + LONGEST_MS;
  // A cancelled task does not enter the loop, but must know its run.
  if (context.signal?.aborted) await readRun(ref, id, context);
  const ended = await pollUntil(
    async () => {
      const run = await readRun(ref, id, context);
      log.log(run);
      return run.state === 'running' ? undefined : run;
    },
    { ...context, intervalMs: INTERVAL_MS, deadline },
  );
  if (ended) return ended;
  throw new Error(
    'The task stopped waiting after two hours. Select Retry to wait again.',
  );
}

/** @throws Error with the reason and the data loss, unless the run completed. */
export function requireDone(run: RepairRun): void {
  if (run.state !== 'done') throw new Error(describeEnd(run));
}
