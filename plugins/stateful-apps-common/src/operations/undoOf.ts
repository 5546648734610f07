import { hasHiddenNames } from '../backups/withoutNames';
import { RepairRun, RestoreRequest } from '../model';
import { isRestore } from './definitions/recoveries';
import { changedNoKey } from './progress';

/**
 * The request that undoes a finished restore, if the restore has a safety
 * backup and may have changed data.
 *
 * @internal
 */
export function undoOf(run: RepairRun): RestoreRequest | undefined {
  const { request, safetyBackup, state } = run;
  if (!isRestore(request) || !safetyBackup || state === 'running')
    return undefined;
  const hasBegun = run.plan.steps.some(
    (step, at) => step.isPointOfNoReturn && run.steps[at]?.startedAt,
  );
  const isUnchanged =
    changedNoKey(run) ||
    (state === 'stopped' && (run.isBackupRefused || !hasBegun));
  return isUnchanged || hasHiddenNames(request)
    ? undefined
    : { ...request, backup: safetyBackup };
}
