import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppProgress,
  AppView,
  describeProgress,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { isTransient } from '../wait/mayPass';
import { SERVER_COMMAND_TIMEOUT_MS } from '../wait/SERVERS_PATIENCE_MS';
import { WaitOptions } from './wait';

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
