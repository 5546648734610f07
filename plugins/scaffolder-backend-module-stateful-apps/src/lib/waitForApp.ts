import {
  AppProgress,
  AppRef,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { ResponseError } from '@backstage/errors';
import { explainError } from './errors';
import { describePendingStep, ProgressLog, ProgressReader } from './progress';
import { pollUntil, WaitOptions } from './wait';

/** What the step before has just changed is in view by then. */
const SEEN_MS = 1_000;
/** Members are asked for the first time, and agree. */
const SETTLE_MS = 15_000;
/** A pod counts as available up to 30 s after it is ready; only then is its app healthy. */
const HEAL_MS = 60_000;

/** Within this time a new component reaches the catalog, and its owners their rights. */
const OWNED_WITHIN_MS = 120_000;

/**
 * Follows an app until all of its identities are ready, and tells how they
 * come up. A read that fails is told and tried again.
 *
 * @throws Error when time is up, with what each identity waits for, and at once
 * where the app may not be read.
 */
export async function waitForApp(
  ref: AppRef,
  options: WaitOptions & {
    apps: StatefulAppsService;
    credentials: BackstageCredentials;
    logger: LoggerService;
    /** The component that gives its owners the right to read the app; it may not be in the catalog yet. */
    entityRef?: string;
  },
): Promise<AppView> {
  const { apps, clock, credentials, entityRef, logger, signal } = options;
  const ownedBy = entityRef ? clock.now() + OWNED_WITHIN_MS : 0;
  const appId = stringifyAppRef(ref);
  const log = new ProgressLog(logger);
  const reader = new ProgressReader(options);
  let progress: AppProgress | undefined;
  let failure: string | undefined;
  let told: string | undefined;

  await clock.sleep(SEEN_MS, signal);
  const view = await pollUntil(async () => {
    let read: AppView;
    try {
      read = await apps.getApp(ref, { credentials, signal });
    } catch (error) {
      signal?.throwIfAborted();
      const message = explainError(error);
      if (isFinal(error) && !(isForbidden(error) && clock.now() < ownedBy)) {
        throw new Error(message, { cause: error });
      }
      // A new app is not in view for a moment: one failure is no news yet.
      if (message === failure && message !== told) {
        logger.warn(`  ${message} Retrying.`);
        told = message;
      }
      failure = message;
      return undefined;
    }
    failure = undefined;
    progress = await reader.read(read);
    log.log(progress);
    // Pods of the revision before may all be ready while a new one rolls out.
    return progress.done && !read.set.rollout ? read : undefined;
  }, options);

  if (view) return settle(view, options);
  throw new Error(
    `${appId} did not become ready in time. ${whatIsMissing(
      progress,
      failure,
    )} The app still exists: check its tab, wait again, or remove it with stateful-apps:delete.`,
  );
}

/**
 * Gives an app that has just come up the seconds in which its members are
 * asked for the first time and agree.
 *
 * @returns its last view, whatever it says.
 */
async function settle(
  view: AppView,
  options: WaitOptions & {
    apps: StatefulAppsService;
    credentials: BackstageCredentials;
  },
): Promise<AppView> {
  const { apps, credentials, clock, deadline, signal } = options;
  let last = view;
  const settled = clock.now() + SETTLE_MS;
  await pollUntil(
    async () => {
      const { state } = last.verdict;
      if (state === 'healthy') return last;
      // What is not known by then stays so.
      if (state !== 'healing' && clock.now() >= settled) return last;
      // It is ready by now; a read that fails takes nothing of that back.
      last = await apps
        .getApp(view.ref, { credentials, signal })
        .catch(() => last);
      return undefined;
    },
    {
      ...options,
      deadline: Math.min(deadline, clock.now() + HEAL_MS),
    },
  );
  return last;
}

/** Whether asking again cannot help: the caller may not, or asks for what cannot be. */
function isFinal(error: unknown): boolean {
  return (
    error instanceof ResponseError && [400, 401, 403].includes(error.statusCode)
  );
}

function isForbidden(error: unknown): boolean {
  return error instanceof ResponseError && error.statusCode === 403;
}

function whatIsMissing(
  progress: AppProgress | undefined,
  failure: string | undefined,
): string {
  if (failure) return `The last read failed: ${failure}`;
  const waiting = (progress?.identities ?? []).flatMap(({ name, steps }) => {
    const open = steps.find(({ state }) => state === 'waiting');
    return open
      ? [`${name} is ${describePendingStep(open.step)}: ${open.why ?? ''}`]
      : [];
  });
  return waiting.join(' ') || 'The rollout has not finished.';
}
