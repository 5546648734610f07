import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppProgress,
  IdentityProgress,
} from '@stateful-apps/backstage-plugin-common';
import { describePendingStep } from './notYet';

/** Tells each step of each identity once, and why an identity waits whenever that changes. */
export class ProgressLog {
  readonly #logger: LoggerService;
  readonly #logged = new Set<string>();
  readonly #waits = new Map<string, string>();

  constructor(logger: LoggerService) {
    this.#logger = logger;
  }

  /** @param progress - its identities in the order of their ordinals. */
  log({ identities }: AppProgress): void {
    for (const identity of identities) {
      this.#logReached(identity);
      this.#logWaiting(identity);
    }
  }

  #logReached({ name, steps }: IdentityProgress): void {
    const open = steps.findIndex(({ state }) => state === 'waiting');
    steps.forEach(({ step, state, why }, index) => {
      if (state === 'passed') this.#logOnce(`  ${name}  ${step}`);
      // What is not known of a later step may well be once that step is due.
      else if (state === 'unknown' && (open < 0 || index < open)) {
        this.#logOnce(`  ${name}  ${step}: not known. ${reason(why)}`);
      }
    });
  }

  #logOnce(line: string): void {
    if (this.#logged.has(line)) return;
    this.#logged.add(line);
    this.#logger.info(line);
  }

  #logWaiting({ name, steps }: IdentityProgress): void {
    const open = steps.find(({ state }) => state === 'waiting');
    if (!open) return;
    const why = reason(open.why);
    // A reason whose numbers alone differ, such as an age, is the same one.
    const key = `${open.step} ${why.replace(/\d+/g, '#')}`;
    if (this.#waits.get(name) === key) return;
    this.#waits.set(name, key);
    this.#logger.info(`  ${name}  ${describePendingStep(open.step)}: ${why}`);
  }
}

function reason(why: string | undefined): string {
  return why ?? 'No reason is given.';
}
