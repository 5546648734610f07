import { AppRef, AppView } from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  AppProgress,
  formatAppName,
  TASK_WARNING,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { explainError, statusOf } from './errors';
import { describePendingStep, ProgressLog, ProgressReader } from './progress';
import { pollUntil, WaitOptions } from './wait';

/** Time for the backend's watch to see the previous step's changes. */
const SEEN_MS = 1_000;
/** Time for the first probes, and for the members to agree. */
const SETTLE_MS = 15_000;
/**
 * A pod becomes available up to 30 s after it is ready, and only then is its
 * app healthy.
 */
const HEAL_MS = 60_000;

/** Time for a new component to reach the catalog and give its owners access. */
const OWNED_WITHIN_MS = 120_000;

/**
 * Waits until all replicas of an app are ready, and logs their progress.
 * Transient read errors are logged and retried.
 *
 * @throws Error on timeout, with what each replica waits for, or immediately if
 * permission is denied.
 */
export async function waitForApp(
  ref: AppRef,
  options: WaitOptions & {
    apps: StatefulAppsService;
    credentials: BackstageCredentials;
    logger: LoggerService;
    /**
     * The component that gives its owners read access. It may not be in the
     * catalog yet.
     */
    entityRef?: string;
    /** Base URL of the frontend. */
    appUrl?: string;
    /** Called while a replica has an announced wait. Returns the new deadline. */
    extend?: () => number;
  },
): Promise<AppView> {
  const { apps, clock, credentials, entityRef, logger, signal } = options;
  const ownedBy = entityRef ? clock.now() + OWNED_WITHIN_MS : 0;
  const log = new ProgressLog(logger);
  const reader = new ProgressReader(options);
  let progress: AppProgress | undefined;
  let failure: string | undefined;
  let status = '';
  let loggedFailure: string | undefined;
  const link = `${options.appUrl ?? ''}${appLink(ref, undefined)}`;
  let pointer = `Open the app: ${link}`;
  const warned = new Set<string>();

  const limits = { ...options };

  await clock.sleep(SEEN_MS, signal);
  const view = await pollUntil(async () => {
    let read: AppView;
    try {
      read = await apps.getApp(ref, { credentials, signal });
    } catch (error) {
      signal?.throwIfAborted();
      const message = explainError(error);
      if (
        isFinal(error) &&
        !(statusOf(error) === 403 && clock.now() < ownedBy)
      ) {
        throw new Error(message, { cause: error });
      }
      // A new app is briefly invisible, so log a failure only if it repeats.
      if (message === failure && message !== loggedFailure) {
        logger.warn(`  ${message} Retrying.`);
        loggedFailure = message;
      }
      failure = message;
      return undefined;
    }
    failure = undefined;
    if (options.extend && read.identities.some(it => it.wait))
      limits.deadline = options.extend();
    const { state, reason, sentence, next } = read.verdict;
    status = ` Its status: ${sentence} ${next?.sentence ?? ''}`.trimEnd();
    if (read.set.isCreated)
      pointer = `The app exists, so do not create it again. To correct a setting, select Change settings in its Actions menu:\n${link}`;
    // The wait continues, because an autoscaler or the user may remove the cause.
    if (state === 'needs-person' && !warned.has(reason)) {
      warned.add(reason);
      // The log does not wrap lines, so the link has its own.
      logger.warn(
        `${TASK_WARNING} for ${formatAppName(ref)}.\n${status.trim()}\n${pointer}`,
      );
    }
    progress = await reader.read(read);
    log.log(progress);
    // During a rollout, the pods of the previous revision may all be ready.
    return progress.done && !read.set.rollout ? read : undefined;
  }, limits);

  if (view) return settle(view, limits);
  const missing = whatIsMissing(progress, failure);
  throw new Error(
    `${formatAppName(ref)} did not become ready in time. ${missing}${status} ${pointer}`,
  );
}

/**
 * Gives a newly ready app time for its first probes, and for its members to
 * agree.
 *
 * @returns the last view, whatever its state.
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
      const { state } = last.verdict.escalatedFrom ?? last.verdict;
      if (state === 'healthy') return last;
      // Only a healing app is worth waiting for beyond SETTLE_MS.
      if (state !== 'healing' && clock.now() >= settled) return last;
      // The app is already ready, so a failed read must not fail the step.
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

/** Whether retrying cannot help: the request is invalid or not permitted. */
function isFinal(error: unknown): boolean {
  return [400, 401, 403].includes(statusOf(error) ?? 0);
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
