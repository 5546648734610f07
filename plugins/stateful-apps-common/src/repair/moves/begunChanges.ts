import { RepairAction, RepairRun } from '../../model';

const CHANGES_NOTHING = new Set<RepairAction['type'] | undefined>([
  'save-snapshot',
  'check-restore',
  'safety-backup',
  'await',
]);

/** What a small repair has begun to change, in the words of its steps. */
export function startedChanges({ plan, steps }: RepairRun): string[] {
  return plan.steps.flatMap(({ action, sentence }, index) =>
    steps[index].startedAt && !CHANGES_NOTHING.has(action?.type)
      ? [sentence]
      : [],
  );
}
