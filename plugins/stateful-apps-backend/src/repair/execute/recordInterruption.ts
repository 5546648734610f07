import { AppRef, RepairStepRun } from '@stateful-apps/backstage-plugin-common';
import { RepairHold, RepairJournal } from '../journal/RepairJournal';

/** Leaves room for a few unrelated crashes, such as evictions, during one step. */
export const MAX_INTERRUPTIONS = 5;

/**
 * Notes that the previous holder vanished during a step, and fails the step at
 * the limit. Without the limit, a step that exhausts the backend's memory would
 * crash every replica in turn, indefinitely.
 */
export async function recordInterruption(
  journal: RepairJournal,
  ref: AppRef,
  hold: RepairHold,
  at: string,
): Promise<void> {
  const run = await journal.find(ref, hold.id);
  if (!run) return;
  // Cleanup steps start out of turn, so the active step is the last open one.
  const index = run.steps.findLastIndex(it => it.startedAt && !it.outcome);
  // Waiting runs nothing that could cause a crash.
  if (index < 0 || run.plan.steps[index].action?.type === 'await') return;

  const step = run.steps[index];
  const count = step.notes.filter(it => it.code === 'interrupted').length + 1;
  const isLast = count >= MAX_INTERRUPTIONS;
  const text = isLast
    ? `The backend crashed or lost its lock ${count} times during this step, so the step is not retried. It may be partly done. Check the backend's log and memory limit.`
    : `The backend crashed or lost its lock during this step (${count} of at most ${MAX_INTERRUPTIONS} times).`;
  const updated: RepairStepRun = {
    ...step,
    notes: [...step.notes, { at, text, code: 'interrupted' }],
    ...(isLast && { endedAt: at, outcome: 'failed' }),
  };
  await journal.writeStep(hold, index, updated);
}
