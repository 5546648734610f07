import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import {
  AppProgress,
  describeProgress,
  IdentityProgress,
  ProgressStep,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { isTransient } from './errors';
import { WaitOptions } from './wait';

const PENDING_LABELS: Partial<Record<ProgressStep, string>> = {
  'volume bound': 'bound to its volume',
  voter: 'a voter',
};

/** Describes a step that a replica has not reached, such as `not yet ready`. */
export function describePendingStep(step: ProgressStep): string {
  return `not yet ${PENDING_LABELS[step] ?? step}`;
}

/**
 * How long a command in a server may keep failing. A new cluster accepts its
 * tokens only some seconds after its first election.
 */
export const SERVER_COMMAND_TIMEOUT_MS = 30_000;

/**
 * Logs each step of each replica once, and the reason for waiting whenever it
 * changes.
 */
export class ProgressLog {
  readonly #logger: LoggerService;
  readonly #logged = new Set<string>();
  readonly #waits = new Map<string, string>();

  constructor(logger: LoggerService) {
    this.#logger = logger;
  }

  /** @param progress - with the replicas sorted by ordinal. */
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
      // A later step that is unknown now may be known by the time it is due.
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
    // Reasons that differ only in numbers, such as an age, count as the same.
    const key = `${open.step} ${why.replace(/\d+/g, '#')}`;
    if (this.#waits.get(name) === key) return;
    this.#waits.set(name, key);
    this.#logger.info(`  ${name}  ${describePendingStep(open.step)}: ${why}`);
  }
}

function reason(why: string | undefined): string {
  return why ?? 'No reason was reported.';
}

/** Each poll runs a command in a server and writes an audit event. */
const POLL_INTERVAL_MS = 5_000;

type ReaderOptions = WaitOptions & {
  apps: StatefulAppsService;
  credentials: BackstageCredentials;
};

/**
 * Reads an app's progress. If ACLs hide the voters, it lists them from inside a
 * pod, which has a token. If that fails too, they stay unknown.
 */
export class ProgressReader {
  readonly #options: ReaderOptions;
  /** `undefined` after giving up. */
  #voters: readonly string[] | undefined = [];
  #nextPollAt = 0;
  /** Unset while the servers respond. */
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
    // At the deadline, poll regardless of the interval, to get a result or give
    // up.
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
