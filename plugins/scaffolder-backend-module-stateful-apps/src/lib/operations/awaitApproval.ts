import {
  AppRef,
  RepairsView,
  stringifyAppRef,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { callApps } from '../errors';
import { runOnce } from '../runOnce';
import { pollUntil } from '../wait';
import { readProgress, RepairContext, TaskContext } from './context';
import { describeStop } from './followRun';
import { sendFormConsent } from './formConsent';

/** The approver of a restore may skip the safety backup, but must restore the same keys from the same backup. */
function scopeOf(request: RepairRequest): string {
  if (request.repair !== 'restore') return JSON.stringify(request);
  const { backup, prefix, keys = [] } = request;
  return JSON.stringify([backup, prefix, [...keys].sort()]);
}

/** The newest run that answers a task's request. A retried task ignores a run that failed before `since`. */
function findRun(
  { repairs }: RepairsView,
  request: RepairRequest,
  before: readonly string[],
  since = Infinity,
): RepairRun | undefined {
  return repairs.find(
    ({ id, state, endedAt, request: other }) =>
      scopeOf(other) === scopeOf(request) &&
      (state === 'running' ||
        (!before.includes(id) &&
          (state === 'done' || Date.parse(endedAt ?? '') >= since))),
  );
}

/** The end of a run that failed in an earlier attempt of the task. A retry must not hide its loss. */
export function describeEarlierStop(
  { repairs }: RepairsView,
  request: RepairRequest,
  before: readonly string[],
): string | undefined {
  const stopped = repairs.find(
    it =>
      scopeOf(it.request) === scopeOf(request) &&
      !before.includes(it.id) &&
      ['stopped', 'needs-person'].includes(it.state),
  );
  return stopped && describeStop(stopped);
}

/**
 * Finds the run that is already approved, on the tab or in the template's form.
 *
 * @param checkpoint - keeps `before`, so that a recovered task still recognizes a new approval.
 * @returns `before`: the IDs of the runs that had ended when the task began.
 */
export async function findApproval(
  ref: AppRef,
  request: RepairRequest,
  checkpoint: string,
  context: TaskContext,
): Promise<{ repairs: RepairsView; before: string[]; runId?: string }> {
  const { apps, credentials, ctx, signal } = context;
  const list = () =>
    callApps(`The repairs of ${stringifyAppRef(ref)} could not be listed`, () =>
      apps.getRepairs(ref, { credentials, signal }),
    );
  const repairs = await list();
  const before = await runOnce(ctx, checkpoint, async () =>
    repairs.repairs.filter(it => it.state !== 'running').map(it => it.id),
  );
  const found = findRun(repairs, request, before);
  if (found) return { repairs, before, runId: found.id };
  const sent = await sendFormConsent(ref, request, context);
  // A consent that was used before returns its old run. One that was refused may have lost to another approver.
  const runId =
    sent && !before.includes(sent)
      ? sent
      : findRun(await list(), request, before)?.id;
  return { repairs, before, runId };
}

const APPROVAL_POLL_MS = 3_000;

/**
 * Waits until a user has approved a matching repair on the app's page.
 *
 * @param before - IDs of the repairs that had ended when the task began.
 * @returns the ID of its run.
 * @throws Error on timeout.
 */
export async function awaitApproval(
  ref: AppRef,
  request: RepairRequest,
  before: readonly string[],
  options: RepairContext & { timeoutSeconds: number },
): Promise<string> {
  const { apps, clock, timeoutSeconds } = options;
  const since = clock.now();
  let stop: string | undefined;
  const approved = await pollUntil(
    async () => {
      const repairs = await callApps(
        'Cannot check whether the repair was approved',
        () => readProgress(options, it => apps.getRepairs(ref, it)),
      );
      stop = describeEarlierStop(repairs, request, before);
      return findRun(repairs, request, before, since);
    },
    {
      ...options,
      intervalMs: APPROVAL_POLL_MS,
      deadline: since + timeoutSeconds * 1_000,
    },
  );
  if (approved) return approved.id;
  throw new Error(
    `The repair was not approved in time. ${
      stop ?? 'Nothing was changed.'
    } Run the task again when an approver is available.`,
  );
}
