import * as fc from 'fast-check';
import { LossStory, Step } from './__testUtils__/LossStory';

jest.setTimeout(600_000);

/** A step's number selects a backup, counted from the oldest. -1 is the newest. */
const stepsOf = (text: string): Step[] =>
  text.split(' ').map(word => {
    const [type, position = 0] = word.split(':');
    return { type, position: Number(position) } as Step;
  });

async function play(steps: Step[], hasId: boolean): Promise<void> {
  const story = await LossStory.start({ hasId });
  try {
    for (const step of steps) await story.play(step);
  } finally {
    await story.stage.stop();
  }
  expect([...story.faults]).toEqual([]);
}

describe.each([true, false])('cluster ID: %s', hasId => {
  it.each([
    ['an upload of the empty cluster', 'lose upload restore:-1 lose offer'],
    ['an undo', 'lose offer undo restart fail-lists lose offer'],
    ['an acceptance', 'lose write back-up accept back-up restore:1'],
    ['an acceptance and a loss', 'lose write back-up accept lose restore:0'],
  ])('follows the data through %s', (_, text) => play(stepsOf(text), hasId));
});

it('prefers a backup to the older copy of a quorum repair', () =>
  play(stepsOf('repair lose upload restore:-1 lose offer'), true));

it('follows the data through any sequence', async () => {
  const step = fc.record({
    type: fc.constantFrom(...LossStory.STEPS),
    position: fc.nat(20),
  });
  await fc.assert(
    fc.asyncProperty(
      fc.array(step, { minLength: 8, maxLength: 8 }),
      fc.boolean(),
      (steps, hasId) => play([...stepsOf('lose'), ...steps], hasId),
    ),
    { seed: 7, numRuns: 3, endOnFailure: true },
  );
});
