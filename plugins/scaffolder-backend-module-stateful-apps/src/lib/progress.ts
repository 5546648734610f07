import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import {
  AppProgress,
  AppView,
  describeProgress,
  IdentityProgress,
  ProgressStep,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { isTransient } from './errors';
import { WaitOptions } from './wait';

const AS: Partial<Record<ProgressStep, string>> = {
  'volume bound': 'bound to its volume',
  voter: 'a voter',
};

/** What an identity is while a step is still to come: `not yet ready`. */
export function describePendingStep(step: ProgressStep): string {
  return `not yet ${AS[step] ?? step}`;
}

/** For how long a command in a server may fail: a new cluster takes its tokens in within seconds of its first election. */
export const SERVER_COMMAND_TIMEOUT_MS = 30_000;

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
        this.#logOnce(`  ${name}  ${step}: unknown. ${reason(why)}`);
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
  return why ?? 'No reason was reported.';
}

/** Each answer takes a command in a server, and a line in the audit log. */
const POLL_INTERVAL_MS = 5_000;

type ReaderOptions = WaitOptions & {
  apps: StatefulAppsService;
  credentials: BackstageCredentials;
};

/**
 * Tells how far an app is. Where access control hides who votes, it is read in
 * one of the pods, which have a token; where that cannot be done, it stays
 * unknown.
 */
export class ProgressReader {
  readonly #options: ReaderOptions;
  /** `undefined` once it is given up. */
  #voters: readonly string[] | undefined = [];
  #nextPollAt = 0;
  /** Left out while the servers answer. */
  #giveUpAt?: number;

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  async read(view: AppView): Promise<AppProgress> {
    const progress = describeProgress(view);
    if (view.probingOff || !hidesVoters(progress)) return progress;
    await this.#fetchVoters(view);
    return describeProgress(view, this.#voters);
  }

  async #fetchVoters({ ref }: AppView): Promise<void> {
    const { apps, clock, credentials, deadline, signal } = this.#options;
    const now = clock.now();
    // When time is up it has to be known whether it can be told.
    if (!this.#voters || now < Math.min(this.#nextPollAt, deadline)) return;
    this.#nextPollAt = now + POLL_INTERVAL_MS;
    try {
      const answer = await apps.getConsulVoters(ref, { credentials, signal });
      this.#voters = answer.voters;
      this.#giveUpAt = undefined;
    } catch (error) {
      signal?.throwIfAborted();
      this.#giveUpAt ??= Math.min(now + SERVER_COMMAND_TIMEOUT_MS, deadline);
      if (!isTransient(error) || now >= this.#giveUpAt)
        this.#voters = undefined;
    }
  }
}

function hidesVoters({ identities }: AppProgress): boolean {
  return identities.some(({ steps }) =>
    steps.some(({ step, state }) => step === 'voter' && state === 'unknown'),
  );
}
