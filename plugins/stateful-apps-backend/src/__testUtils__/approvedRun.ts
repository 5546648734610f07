import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import { randomUUID } from 'node:crypto';

/** A quorum repair that was just approved. */
export function approvedRun(
  inputs: AppInputs,
  changes: Partial<RepairRun> = {},
): RepairRun {
  const plan = changes.plan ?? planRepair(inputs)!;
  return {
    id: randomUUID(),
    ref: inputs.ref,
    setUid: inputs.statefulSet.uid,
    request: { repair: 'quorum' },
    plan,
    state: 'running',
    steps: plan.steps.map(() => ({ notes: [] })),
    approvedBy: 'user:default/anna',
    reason: 'Two nodes burned down.',
    approvedAt: inputs.now,
    isCancelled: false,
    ...changes,
  };
}
