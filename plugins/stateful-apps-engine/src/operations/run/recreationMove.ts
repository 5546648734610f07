import { AppInputs, RepairMove, RepairRun } from '../../common';
import { requireOperator } from './instructions';

export const HOW_TO_RECREATE =
  'Download statefulset-before.json from the saved files of this operation. If the StatefulSet is missing, run “kubectl create -f statefulset-before.json” now, because no lost pod is replaced without it.';

const AFTER_LOST_PODS =
  'Do not continue with this plan, and delete no pod. If the status reports lost data, restore the backup of step 1, which lacks later writes. Otherwise start this operation again once the app is healthy.';

/**
 * The move of a `recreate-set` step that may have deleted the StatefulSet. The
 * app is then invisible and no precheck can pass, yet the step must finish.
 *
 * @returns `undefined` for any other step, which the usual rules decide.
 */
export function recreationMove(
  run: RepairRun,
  step: number,
  inputs: AppInputs | undefined,
): RepairMove | undefined {
  const { action } = run.plan.steps[step];
  const { startedAt, outcome, notes } = run.steps[step];
  if (action?.type !== 'recreate-set' || !startedAt) return undefined;
  if (outcome === 'failed') {
    // The remaining steps would delete the servers that still have the data.
    if (notes.some(it => it.code === 'pods-lost'))
      return {
        move: 'end',
        state: 'needs-person',
        why: `${notes.at(-1)?.text} ${AFTER_LOST_PODS}`,
      };
    const why = `${notes.at(-1)?.text ?? 'The step failed.'} ${HOW_TO_RECREATE}`;
    return requireOperator(run, step, why);
  }
  const { uid, deletionTimestamp } = inputs?.statefulSet ?? {};
  const isUntouched = uid === action.setUid && !deletionTimestamp;
  return isUntouched ? undefined : { move: 'do', step };
}

/** Whether `add-storage` has not touched the StatefulSet, so that stopping leaves the app as it was. */
export function isBeforeRecreation({ plan, steps }: RepairRun): boolean {
  return plan.steps.some(
    ({ action }, index) =>
      action?.type === 'recreate-set' && !steps[index].startedAt,
  );
}
