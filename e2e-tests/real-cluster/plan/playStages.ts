import { availableParallelism, loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { Run } from '../Run';
import { PlannedStage } from './PlannedStage';

/** How many apps' servers the host can usually run at once. */
const AT_ONCE = 5;

/**
 * A slow host cannot: five stages drove the load of two cores above 60, while a
 * load of 35 caused no problems.
 */
const MOST_LOAD_PER_CORE = 15;
const LOAD_EVERY_MS = 5_000;

/**
 * Runs the stages in order, and continues after a failure. Once `signal` is
 * aborted no step starts, because its objects would not be cleaned up.
 */
export async function playStages(
  run: Run,
  stages: readonly PlannedStage[],
  signal: AbortSignal,
): Promise<void> {
  const playing = new Set<Promise<unknown>>();
  for (const stage of stages) {
    if (stage.when === 'alone') {
      await Promise.all(playing);
      await play(run, stage, signal);
      continue;
    }
    await untilHostHasRoom(playing, signal);
    const played: Promise<unknown> = play(run, stage, signal).then(() =>
      playing.delete(played),
    );
    playing.add(played);
  }
  await Promise.all(playing);
}

/** Waits until the host can run one more stage or story beside those in `playing`. */
export async function untilHostHasRoom(
  playing: ReadonlySet<Promise<unknown>>,
  signal?: AbortSignal,
): Promise<void> {
  if (playing.size >= AT_ONCE) await Promise.race(playing);
  // The load average takes a while to reflect what started last.
  while (playing.size > 0 && !signal?.aborted) {
    await sleep(LOAD_EVERY_MS);
    if (loadavg()[0] <= MOST_LOAD_PER_CORE * availableParallelism()) break;
  }
}

async function play(
  run: Run,
  { name, steps }: PlannedStage,
  signal: AbortSignal,
): Promise<void> {
  for (const step of steps) {
    if (signal.aborted) return;
    try {
      await step(run);
    } catch (error) {
      await run.report.check(`${name}: the situation comes about`, async () => {
        throw error;
      });
    }
  }
}
