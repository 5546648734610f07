import { RepairAction, RepairRun, RepairStepRun } from '../model';
import { CHANGES_NOTHING } from './changesNothing';
import { isRestore } from './definitions/recoveries';

/** The sentences of the started steps that change something. */
export function startedChanges({ plan, steps }: RepairRun): string[] {
  return plan.steps.flatMap(({ action, sentence }, index) =>
    steps[index].startedAt && (!action || !(action.type in CHANGES_NOTHING))
      ? [sentence]
      : [],
  );
}

/**
 * Whether the point of no return has started, so the repair may already have
 * made irreversible changes. Giving up dead hosts changes no surviving server,
 * so a repair is still checked again, and can still stop, after that step.
 */
export function isForwardOnly({ plan, steps }: RepairRun): boolean {
  return plan.steps.some(
    ({ isPointOfNoReturn, action }, index) =>
      isPointOfNoReturn &&
      action?.type !== 'give-up-hosts' &&
      steps[index].startedAt !== undefined,
  );
}

/** Until these steps are done, the data or the StatefulSet is not back. */
const MUST_FINISH: ReadonlyArray<RepairAction['type']> = [
  'recover-peers',
  'restore-snapshot',
  'release-clients',
  'swap-volumes',
  'settle-volumes',
  'recreate-set',
];

/** Whether a run that is past its point of no return only waits, and can end without harm. */
export function canStopWaiting({
  request,
  plan,
  steps,
  why,
}: RepairRun): boolean {
  return (
    why !== undefined &&
    !isRestore(request) &&
    plan.steps.every(
      ({ action }, index) =>
        steps[index].outcome || !action || !MUST_FINISH.includes(action.type),
    )
  );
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

/** Whether a restore of selected keys wrote and deleted none. */
export function changedNoKey({ steps }: RepairRun): boolean {
  return steps.some(({ notes }) =>
    notes.some(it => it.code === 'keys-unchanged'),
  );
}
