import {
  AppInputs,
  operationOf,
  RepairRun,
  StatefulSetFacts,
} from '../../common';
import { isLive, unknownReason } from '../../status/contextQueries';
import { isAvailable, isReady } from '../../status/identityState';
import { createOperationCase } from '../facts/OperationCase';
import { activeSource } from '../facts/sourcePause';

/** Whether a run restarts all pods itself, under GitOps or an operator. */
function restartsInTurn(
  { request, plan }: RepairRun,
  set: StatefulSetFacts,
): boolean {
  return (
    operationOf(request).restartsAllPods === true &&
    activeSource(set) !== undefined &&
    plan.steps.some(it => it.action?.type === 'delete-pods')
  );
}

/** Whether the pods of a restart would get a template that its approver has not seen. */
export function isRestartOvertaken(
  run: RepairRun,
  { statefulSet: set }: AppInputs,
): boolean {
  const { revision = set.status.updateRevision } = run.plan;
  return restartsInTurn(run, set) && revision !== set.status.updateRevision;
}

/** The time that `minReadySeconds` adds to each wait of a restart. */
export function minReadyMs(
  run: RepairRun,
  { statefulSet: set }: AppInputs,
): number {
  return restartsInTurn(run, set) ? set.minReadySeconds * 1000 : 0;
}

/** Why a restart under GitOps or an operator may not stop its next ready pod yet. */
export function pendingTurn(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  const { action } = run.plan.steps[step];
  const { statefulSet: set, pods, disruptionBudgets } = inputs;
  if (!restartsInTurn(run, set) || action?.type !== 'delete-pods')
    return undefined;
  const ready = pods.filter(it => isReady(it) && !it.deletionTimestamp);
  const staying = ready.filter(it =>
    action.pods.every(pin => pin.podUid !== it.uid),
  );
  if (staying.length === ready.length) return undefined;
  const { context, consul, members } = createOperationCase(inputs);
  const absent = context.slots.find(
    ({ role, pod }) =>
      role === 'replica' && !ready.some(it => it.uid === pod?.uid),
  );
  // The prechecks count the votes of queried members.
  if (absent && !consul && !members)
    return `${absent.name} is not ready, so the restart stops no ready pod.`;
  // Without an eviction, only the watched PDBs protect the app.
  if (
    !action.evict &&
    disruptionBudgets.length > 0 &&
    !isLive(context, 'poddisruptionbudgets')
  )
    return `The PodDisruptionBudgets cannot be checked: ${unknownReason(context, 'poddisruptionbudgets')}.`;
  const recent = staying.find(it => !isAvailable(context, it));
  return (
    recent &&
    `${recent.name} has been ready for less than ${set.minReadySeconds} s (minReadySeconds).`
  );
}
