import {
  AppInputs,
  isQuorumRepair,
  operationOf,
  RepairPlan,
  RepairRun,
  RepairStepRun,
  ServerPin,
  stepOf,
} from '../../common';
import { describePinChange, findChangedPin } from './pins';

/** When a step became due: the end of the previous step. */
export function dueSince({ steps, approvedAt }: RepairRun, step: number) {
  return Date.parse(steps[step - 1]?.endedAt ?? approvedAt);
}

/**
 * The time that counts towards a timeout: only that in which a backend worked on
 * the run. An invisible app has no clock, so all of `workedMs` counts.
 */
function workedSince(
  since: number,
  inputs: AppInputs | undefined,
  workedMs: number,
): number {
  return inputs ? Math.min(Date.parse(inputs.now) - since, workedMs) : workedMs;
}

/** Whether a step has been due for longer than its limit. */
export function hasTimedOut(
  run: RepairRun,
  step: number,
  inputs: AppInputs | undefined,
  limit: number,
  workedMs: number,
): boolean {
  return workedSince(dueSince(run, step), inputs, workedMs) > limit;
}

/** How long a step's action has been tried, in milliseconds. */
export function timeTried(
  { startedAt }: RepairStepRun,
  inputs: AppInputs | undefined,
  workedMs: number,
): number {
  return startedAt ? workedSince(Date.parse(startedAt), inputs, workedMs) : 0;
}

/**
 * Whether a step is the point of no return, and all its targets are unchanged.
 */
export function isUntouched(
  { plan }: RepairRun,
  step: number,
  inputs: AppInputs,
): boolean {
  const { isPointOfNoReturn, action } = plan.steps[step];
  return isPointOfNoReturn === true && !findChangedPin(inputs, [action]);
}

/**
 * The servers that may have an unread `peers.json`: they were given the file,
 * and have not restarted. They would apply it at their next start. A removal of
 * the file is not taken into account.
 *
 * @param inputs - `undefined` if the app is not visible. Every server then
 * counts until the step is done.
 */
export function unreadPeers(
  { plan, steps }: RepairRun,
  inputs?: AppInputs,
): ServerPin[] {
  return plan.steps.flatMap(({ action }, index) => {
    const { startedAt, outcome } = steps[index];
    if (action?.type !== 'recover-peers' || !startedAt) return [];
    return action.servers.filter(server =>
      inputs ? !describePinChange(inputs, server, true) : outcome !== 'done',
    );
  });
}

/**
 * Checks whether there may be a leader although the outcome of the `peers.json`
 * step is unknown. The best survivor becomes the leader whenever it restarts.
 * An unread file on any other server requires an operator.
 *
 * @returns the note for the step, or `undefined` if the repair cannot continue.
 */
export function mayHaveLeader(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  const { action } = run.plan.steps[step];
  if (action?.type !== 'recover-peers') return undefined;
  const [best] = action.servers;
  const unread = unreadPeers(run, inputs);
  if (unread.some(server => server !== best)) return undefined;
  return unread.length > 0
    ? `${best.pod} becomes the leader when it restarts. The next step checks that.`
    : 'All surviving servers have restarted. The next step checks for a leader.';
}

/** The work that the steps left to an operator, with its commands. */
export function unfinishedWork({ plan, steps }: RepairRun): string {
  return steps
    .flatMap(({ outcome, notes }, index) => {
      if (outcome !== 'unfinished') return [];
      const { commands } = plan.steps[index];
      const byHand =
        commands.length > 0 && `Run manually: ${commands.join('; ')}`;
      return [notes.at(-1)?.text, byHand].flatMap(words => words || []);
    })
    .join(' ');
}

/** Whether a run brings back a Consul that has no working cluster. */
export function isRecovery({
  request,
  plan,
}: Pick<RepairRun, 'request' | 'plan'>): boolean {
  return (
    operationOf(request).formsCluster ||
    plan.steps.some(it => it.action?.type === 'restore-snapshot')
  );
}

/** The index of the step that is due or that failed. After the end, of the last step. */
export function currentStep({ steps }: RepairRun): number {
  const index = steps.findIndex(it => !it.outcome || it.outcome === 'failed');
  return index < 0 ? steps.length - 1 : index;
}

/**
 * The index of a quorum repair's wait for the other servers. The steps before it
 * bring all data back.
 *
 * @internal
 */
export function joinStep({ steps }: RepairPlan): number {
  return steps.findIndex(
    ({ action }) => action?.type === 'await' && action.until === 'voters',
  );
}

/** Whether a quorum repair has its data back, and waits for the other servers. */
export function awaitsServers(run: RepairRun): boolean {
  return isQuorumRepair(run.request) && currentStep(run) === joinStep(run.plan);
}

/** Whether a rebuild has deleted the servers, and has not restored their data. */
export function isUnrestored(run: RepairRun): boolean {
  const restore = stepOf(run, 'restore-snapshot');
  return Boolean(
    restore &&
    restore.outcome !== 'done' &&
    stepOf(run, 'delete-pods')?.startedAt,
  );
}
