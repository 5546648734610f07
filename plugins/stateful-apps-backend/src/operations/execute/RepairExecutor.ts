import { toError } from '@backstage/errors';
import {
  AppRef,
  RepairStepRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { canRun } from '@stateful-apps/engine/operations';
import { isoTime, sleep } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import {
  OpenRepair,
  RepairHold,
  RepairJournal,
} from '../journal/RepairJournal';
import { LOCK_TIMEOUT_MS, RepairLock } from '../lock/RepairLock';
import { RepairDependencies } from './RepairDependencies';
import { RepairRunner } from './RepairRunner';

/** Leaves room for a few unrelated crashes, such as evictions, during one step. */
export const MAX_INTERRUPTIONS = 5;

/**
 * Notes that the previous holder vanished during a step, and fails the step at
 * the limit. Without the limit, a step that exhausts the backend's memory would
 * crash every replica in turn, indefinitely.
 */
async function recordInterruption(
  journal: RepairJournal,
  ref: AppRef,
  hold: RepairHold,
  at: string,
): Promise<void> {
  const run = await journal.find(ref, hold.id);
  if (!run) return;
  // Cleanup steps start out of turn, so the active step is the last open one.
  const index = run.steps.findLastIndex(it => it.startedAt && !it.outcome);
  // Waiting runs nothing that could cause a crash.
  if (index < 0 || run.plan.steps[index].action?.type === 'await') return;

  const step = run.steps[index];
  const count = step.notes.filter(it => it.code === 'interrupted').length + 1;
  const isLast = count >= MAX_INTERRUPTIONS;
  const text = isLast
    ? `The backend crashed or lost its lock ${count} times during this step, so the step is not retried. It may be partly done. Check the backend's log and memory limit.`
    : `The backend crashed or lost its lock during this step (${count} of at most ${MAX_INTERRUPTIONS} times).`;
  const updated: RepairStepRun = {
    ...step,
    notes: [...step.notes, { at, text, code: 'interrupted' }],
    ...(isLast && { endedAt: at, outcome: 'failed' }),
  };
  await journal.writeStep(hold, index, updated);
}

const POLL_INTERVAL_MS = 3_000;

/**
 * Picks up repairs without a live holder: new ones, and those whose backend is
 * gone.
 */
export class RepairExecutor {
  readonly #tools: RepairDependencies;
  readonly #stop = new AbortController();
  readonly #running = new Map<string, Promise<void>>();
  /**
   * When each other holder's heartbeat last changed, by this replica's clock.
   */
  readonly #lastBeats = new Map<string, { seen: OpenRepair; since: number }>();
  /** Repairs of a later release, which are left to that release. */
  readonly #foreign = new Set<string>();
  #wake = new AbortController();
  #polling: Promise<void> = Promise.resolve();

  constructor(tools: RepairDependencies) {
    this.#tools = tools;
  }

  start(): void {
    this.#polling = this.#poll();
  }

  /** Polls immediately. */
  wake(): void {
    this.#wake.abort();
  }

  /** Releases all repairs, so that another replica can resume them. */
  async stop(): Promise<void> {
    this.#stop.abort();
    this.wake();
    await this.#polling;
    await Promise.all(this.#running.values());
  }

  async #poll(): Promise<void> {
    const { journal, clock, logger } = this.#tools;
    const outage = new OutageLog('Running repairs', logger);
    while (!this.#stop.signal.aborted) {
      this.#wake = new AbortController();
      try {
        const open = await journal.open();
        outage.succeeded();
        for (const id of this.#lastBeats.keys()) {
          if (!open.some(it => it.id === id)) this.#lastBeats.delete(id);
        }
        for (const seen of open) if (this.#isFree(seen)) this.#take(seen);
      } catch (error) {
        outage.failed(error);
      }
      await sleep(clock, POLL_INTERVAL_MS, this.#wake.signal);
    }
  }

  #isFree(seen: OpenRepair): boolean {
    const { id, holder, beats } = seen;
    if (this.#running.has(id) || this.#foreign.has(id)) return false;
    if (!holder) return true;
    const now = this.#tools.clock.elapsed();
    const last = this.#lastBeats.get(id);
    if (last?.seen.holder === holder && last.seen.beats === beats) {
      return now - last.since >= LOCK_TIMEOUT_MS;
    }
    this.#lastBeats.set(id, { seen, since: now });
    return false;
  }

  #take(seen: OpenRepair): void {
    this.#lastBeats.delete(seen.id);
    const run = this.#execute(seen).catch(error => {
      const app = stringifyAppRef(seen.ref);
      this.#tools.logger.warn(
        `This backend replica stopped working on repair ${seen.id} of ${app}`,
        toError(error),
      );
    });
    this.#running.set(
      seen.id,
      run.finally(() => this.#running.delete(seen.id)),
    );
  }

  async #execute(seen: OpenRepair): Promise<void> {
    const run = await this.#tools.journal.find(seen.ref, seen.id);
    if (run && !canRun(run)) {
      this.#foreign.add(seen.id);
      throw new Error(
        'A later release planned it, with steps that this release does not know. Deploy that release to finish it.',
      );
    }
    const lock = await RepairLock.take({ ...this.#tools, seen });
    if (!lock) return;
    const { signal } = this.#stop;
    try {
      // A backend that shuts down in order clears the holder.
      if (seen.holder) {
        const { journal, clock } = this.#tools;
        await recordInterruption(journal, seen.ref, lock.hold, isoTime(clock));
      }
      await new RepairRunner(seen.ref, lock, this.#tools, signal).run();
    } finally {
      await lock.end({ free: signal.aborted });
    }
  }
}
