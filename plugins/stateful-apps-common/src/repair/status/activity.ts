import { RepairAction, RepairRun, RepairStepRun } from '../../model';
import { isPartial } from '../consulRestore/restoreSteps';
import { startedChanges } from '../transitions/progress';

/** What this plugin is doing to an app, or has left undone. @internal */
export interface Activity {
  /** The newest run, in any state. */
  latest?: RepairRun;
  /** Runs that ended early after a change, newest first. */
  stopped?: RepairRun[];
  /** Set if `latest` is running, but no backend has worked on it for a while. */
  isAbandoned?: boolean;
}

/** The progress of the first step with one of these actions. */
export function stepOf(
  { plan, steps }: RepairRun,
  ...types: Array<RepairAction['type']>
): RepairStepRun | undefined {
  return steps[
    plan.steps.findIndex(({ action }) => action && types.includes(action.type))
  ];
}

/** The index of the step that is due or that failed. After the end, of the last step. */
export function currentStep({ steps }: RepairRun): number {
  const index = steps.findIndex(it => !it.outcome || it.outcome === 'failed');
  return index < 0 ? steps.length - 1 : index;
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

/** Whether a later run has done the work of a stopped run, or has reverted it. */
function supersedes(later: RepairRun, run: RepairRun): boolean {
  if (later.state !== 'done') return false;
  if (later.plan.finishes && later.plan.finishes.id === run.id) return true;
  const [done, stopped] = [later.request, run.request];
  if (done.repair === 'restore' && stopped.repair === 'restore')
    return (
      !isPartial(done) ||
      (done.prefix === stopped.prefix &&
        String(done.keys) === String(stopped.keys))
    );
  return (
    (!isUnrestored(run) &&
      [later, run].every(it => stepOf(it, 'set-strategy'))) ||
    [later, run].every(it => stepOf(it, 'restore-snapshot', 'restore-backup'))
  );
}

/**
 * The runs that can affect an app's status.
 *
 * @param runs - Newest first.
 * @internal
 */
export function selectRuns(runs: readonly RepairRun[]): Activity {
  const stopped = runs.filter(
    (run, index) =>
      (run.state === 'stopped' || run.state === 'needs-person') &&
      startedChanges(run).length > 0 &&
      !runs.slice(0, index).some(later => supersedes(later, run)),
  );
  return {
    latest: runs.find(it => it.state === 'running') ?? runs[0],
    stopped,
  };
}
