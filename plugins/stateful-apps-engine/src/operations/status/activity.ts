import { bringsLossBack } from '../../backups/loss';
import {
  AppInputs,
  isRestore,
  RepairRun,
  startedChanges,
  stepOf,
} from '../../common';
import { isPartial } from '../planners/restore/restoreSteps';
import { isUnrestored } from '../steps/progress';

/** Enough for a rebuild and several attempts to finish it. */
const MAX_REBUILDS = 5;

/** What this plugin is doing to an app, or has left undone. @internal */
export interface Activity {
  /** The newest run, in any state. */
  latest?: RepairRun;
  /** Runs that ended early after a change, newest first. */
  stopped?: RepairRun[];
  /** The newest rebuilds, and the runs that finished them, newest first. */
  rebuilds?: RepairRun[];
  /** Set if `latest` is running, but no backend has worked on it for a while. */
  isAbandoned?: boolean;
}

/** Whether a later run has done the work of a stopped run, or has reverted it. */
function supersedes(later: RepairRun, run: RepairRun): boolean {
  if (later.state !== 'done') return false;
  if (later.plan.finishes && later.plan.finishes.id === run.id) return true;
  const [done, stopped] = [later.request, run.request];
  if (isRestore(done) && isRestore(stopped))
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
    rebuilds: runs
      .filter(it => stepOf(it, 'restore-snapshot'))
      .slice(0, MAX_REBUILDS),
  };
}

/** The newest run, if it replaced all data with a backup that lacks the lost data, or may lack it. @internal */
export function emptiedByRestore({ latest }: Activity): AppInputs['emptied'] {
  const { backup } = latest?.plan ?? {};
  const isDoubtful = backup?.holds === 'unknown';
  const bringsLoss = bringsLossBack(backup);
  if (!latest || !(isDoubtful || bringsLoss)) return undefined;
  const step = stepOf(latest, 'restore-backup');
  return step?.outcome === 'done' && step.endedAt
    ? {
        setUid: latest.setUid,
        at: step.endedAt,
        lostClusterId: backup?.lostClusterId,
        isDoubtful,
        bringsLoss,
      }
    : undefined;
}

/** The newest rebuild that has seen its data on every server. @internal */
export function verifiedRebuild({
  latest,
  rebuilds = [],
}: Activity): AppInputs['rebuild'] {
  const runs = latest ? [latest, ...rebuilds] : rebuilds;
  for (const [position, run] of runs.entries()) {
    const verified = stepOf(run, 'verify')?.notes.find(
      it => it.code === 'restore-verified',
    );
    // Only the run that a `finish` continues names the servers.
    const origin =
      verified && runs.slice(position).find(it => !it.plan.finishes);
    if (!origin) continue;
    const { survivors, leftOut = [], loss } = origin.plan;
    const known = [...survivors, ...(loss?.highest ? [loss.highest] : [])];
    return {
      setUid: origin.setUid,
      nodeIds: [...known.map(it => it.nodeId), ...leftOut],
      approvedAt: origin.approvedAt,
      verifiedAt: verified.at,
    };
  }
  return undefined;
}
