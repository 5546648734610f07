import { LoggerService } from '@backstage/backend-plugin-api';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';

/** Tells each step of a repair once when it begins, and what was seen and done since. */
export class RunLog {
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
