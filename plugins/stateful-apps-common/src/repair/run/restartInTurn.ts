import { isLive, unknownReason } from '../../assess/contextQueries';
import { createContext } from '../../assess/createContext';
import { isAvailable, isReady } from '../../assess/identityState';
import { AppInputs, RepairRun } from '../../model';
import { activeSource } from '../facts/sourcePause';

/** Whether a run restarts all pods without Kubernetes' rolling update. */
function restartsInTurn({ request, plan }: RepairRun): boolean {
  return (
    request.repair === 'restart' &&
    plan.steps.some(it => it.action?.type === 'delete-pods')
  );
}

/** Whether the pods of a restart would get a template that its approver has not seen. */
export function isRestartOvertaken(
  run: RepairRun,
  { statefulSet: { status } }: AppInputs,
): boolean {
  const { revision = status.updateRevision } = run.plan;
  return restartsInTurn(run) && revision !== status.updateRevision;
}

/** The time that `minReadySeconds` adds to each wait of a restart. */
export function minReadyMs(run: RepairRun, { statefulSet }: AppInputs): number {
  return restartsInTurn(run) ? statefulSet.minReadySeconds * 1000 : 0;
}

/** Why a restart under GitOps or an operator may not stop its next ready pod yet. */
export function pendingTurn(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  const { action } = run.plan.steps[step];
  const { statefulSet: set, pods, disruptionBudgets } = inputs;
  if (
    !restartsInTurn(run) ||
    action?.type !== 'delete-pods' ||
    !activeSource(set)
  )
    return undefined;
  const ready = pods.filter(it => isReady(it) && !it.deletionTimestamp);
  const staying = ready.filter(it =>
    action.pods.every(pin => pin.podUid !== it.uid),
  );
  if (staying.length === ready.length) return undefined;
  const context = createContext(inputs);
  // Without an eviction, only the watched status of the PDBs protects the app.
  if (
    !action.evict &&
    disruptionBudgets.length > 0 &&
    !isLive(context, 'poddisruptionbudgets')
  )
    return `The PodDisruptionBudgets cannot be checked: ${unknownReason(
      context,
      'poddisruptionbudgets',
    )}.`;
  const recent = staying.find(it => !isAvailable(context, it));
  return (
    recent &&
    `${recent.name} has been ready for less than ${set.minReadySeconds} s (minReadySeconds).`
  );
}
