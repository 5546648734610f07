import { loadFixture } from '../../__fixtures__';
import { AppInputs } from '../../common';
import { approvedRun } from '../__testUtils__/approvedRun';
import { planRepair } from '../plan/planRepair';
import { nextMove } from './nextMove';

/** An app without a PDB, whose first pods are not ready. */
function withUnready(count: number): AppInputs {
  const inputs = loadFixture('web-two-identities');
  inputs.statefulSet.updateStrategy = 'OnDelete';
  for (const pod of inputs.pods.slice(0, count)) {
    for (const it of pod.conditions)
      if (it.type === 'Ready') it.status = 'False';
  }
  return inputs;
}

describe('pods that are replaced together because they were down', () => {
  const request = { repair: 'restart' } as const;
  const planned = withUnready(2);
  const plan = planRepair(planned, request)!;
  const step = plan.steps.findIndex(it => it.action?.type === 'delete-pods');
  const run = approvedRun(
    { ...plan, steps: plan.steps.slice(step) },
    { request, setUid: planned.statefulSet.uid },
  );

  it('are deleted while they are down', () => {
    expect(plan.steps[step].action).toMatchObject({ pods: [{}, {}] });
    expect(nextMove(run, planned)).toEqual({ move: 'do', step: 0 });
  });

  it.each([0, 1])('stop the run at once if only %i are still down', count => {
    expect(nextMove(run, withUnready(count))).toEqual({
      move: 'end',
      state: 'stopped',
      why: expect.stringMatching(/recovered\. Continue with a new plan\.$/),
    });
  });
});
