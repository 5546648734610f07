import { CodedPlan, RepairRun } from '../../common';

/** A repair as stored in the journal right after its approval. @public */
export function approvedRun(
  { codes, ...plan }: CodedPlan,
  more: Partial<RepairRun> = {},
): RepairRun {
  return {
    id: 'run-1',
    ref: { cluster: 'practice', namespace: 'course', name: 'consul' },
    setUid: 'set',
    request: { repair: 'quorum' },
    plan,
    ...codes,
    state: 'running',
    steps: plan.steps.map(() => ({ notes: [] })),
    approvedBy: 'user:default/ada',
    reason: 'Two nodes were lost',
    approvedAt: plan.madeAt,
    isCancelled: false,
    ...more,
  };
}
