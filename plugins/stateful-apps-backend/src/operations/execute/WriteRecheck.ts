import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import {
  isPaced,
  scopeToRecheck,
  whyNotAdmitted,
} from '@stateful-apps/engine/operations';
import { Clock } from '../../lib/clock';
import { DryRunner } from '../DryRunner';

/** A run decides once a second, and must not ask the API server as often. */
const REFUSAL_MS = 10_000;
/** Covers the probes and prechecks between the answer and the step. */
const ADMISSION_MS = 60_000;

/** Dry-runs the writes of one run again, before each step that is hard to undo. */
export class WriteRecheck {
  #last?: { step: number; refusal?: string; until: number };

  constructor(
    private readonly tools: { dryRunner?: DryRunner; clock: Clock },
  ) {}

  /** Why the run's next step must wait. */
  get refusal(): string | undefined {
    return this.#isCurrent() ? this.#last?.refusal : undefined;
  }

  /** @returns whether it asked. That takes time, so the run must then decide again. */
  async ask(run: RepairRun, step: number, inputs: AppInputs): Promise<boolean> {
    const { dryRunner, clock } = this.tools;
    const scope = scopeToRecheck(run, step);
    if (!dryRunner || !scope) return false;
    if (this.#last?.step === step && this.#isCurrent()) return false;
    const refusal = whyNotAdmitted(
      run.plan,
      step,
      inputs,
      await dryRunner.ask(inputs, scope),
      isPaced(run),
    );
    const until = clock.elapsed() + (refusal ? REFUSAL_MS : ADMISSION_MS);
    this.#last = { step, refusal, until };
    return true;
  }

  #isCurrent(): boolean {
    return this.tools.clock.elapsed() < (this.#last?.until ?? -Infinity);
  }
}
