import { canStopWaiting } from '../../common';

it('lets a waiting run stop only after all steps that return the data', () => {
  const done = { outcome: 'done' };
  const run = {
    request: { repair: 'restore-volumes' },
    why: 'Waiting.',
    plan: {
      steps: ['swap-volumes', 'settle-volumes', 'await'].map(type => ({
        action: { type },
      })),
    },
  };
  expect(canStopWaiting({ ...run, steps: [done, done, {}] })).toBe(true);
  expect(canStopWaiting({ ...run, steps: [done, {}, {}] })).toBe(false);
});
