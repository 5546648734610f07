import { toError } from '@backstage/errors';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  isForwardOnly,
} from '@stateful-apps/backstage-plugin-common/internal';
import { reopenedServices } from '@stateful-apps/engine/operations';
import { Clock } from '../../lib/clock';
import { LockLostError } from '../journal/RepairJournal';
import { FailureTimes, isBackingOff } from './Retries';

/** Blocks the clients of a rebuild again if a deployment has reverted their Service. */
export class ClientBlock {
  readonly #failures = new Map<string, FailureTimes>();

  constructor(
    private readonly tools: {
      clock: Clock;
      signal: AbortSignal;
      onFailure: (service: string, error: Error) => void;
    },
  ) {}

  /**
   * Each Service backs off after its own failures only, and the rebuild continues despite them.
   *
   * @throws LockLostError
   */
  async keep(
    run: RepairRun,
    inputs: AppInputs,
    block: (service: string) => Promise<void>,
  ): Promise<void> {
    const { clock, signal, onFailure } = this.tools;
    // Before the point of no return there is no leader, so no write is acknowledged.
    if (!isForwardOnly(run) && !run.plan.finishes) return;
    const reopened = reopenedServices(run, inputs);
    for (const service of this.#failures.keys())
      if (!reopened.includes(service)) this.#failures.delete(service);
    for (const service of reopened) {
      const failed = this.#failures.get(service);
      if (isBackingOff(failed, clock.elapsed())) continue;
      try {
        await block(service);
        this.#failures.delete(service);
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof LockLostError) throw error;
        const last = clock.elapsed();
        this.#failures.set(service, { first: failed?.first ?? last, last });
        onFailure(service, toError(error));
      }
    }
  }
}
