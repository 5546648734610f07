import { RepairRun } from '../../model';
import { isPartial } from '../operations/restore/restoreSteps';
import { isUnrestored, startedChanges, stepOf } from '../steps/progress';

/** What this plugin is doing to an app, or has left undone. @internal */
export interface Activity {
  /** The newest run, in any state. */
  latest?: RepairRun;
  /** Runs that ended early after a change, newest first. */
  stopped?: RepairRun[];
  /** Set if `latest` is running, but no backend has worked on it for a while. */
  isAbandoned?: boolean;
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
