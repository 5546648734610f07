import { asWaiting } from './stepNotes';

it('keeps one note for an open-ended wait that is interrupted', () => {
  const run: any = {
    plan: { steps: [{ action: { type: 'await', until: 'voters' } }] },
    steps: [{ notes: [] }],
  };
  const wait = { move: 'wait', step: 0, why: 'Add a node.' } as const;
  const lacking = { ...wait, isObstacle: true, isOpenEnded: true };
  for (const [at, move] of [lacking, wait, lacking, wait, lacking].entries())
    run.steps[0] = asWaiting(run, move, `${at}`);
  expect(run.steps[0].notes).toEqual([
    { at: '0', text: 'Add a node.', code: 'obstacle' },
  ]);
  expect(asWaiting(run, lacking, '5')).toBeUndefined();
});
