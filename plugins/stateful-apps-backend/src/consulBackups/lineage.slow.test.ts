import { LossStory, Step } from './__testUtils__/LossStory';

jest.setTimeout(600_000);

/** A step's number selects a backup, counted from the oldest. -1 is the newest. */
const stepsOf = (text: string): Step[] =>
  text.split(' ').map(word => {
    const [type, position = 0] = word.split(':');
    return { type, position: Number(position) } as Step;
  });

async function play(steps: Step[], hasId: boolean): Promise<string[]> {
  const story = await LossStory.start({ hasId });
  try {
    for (const step of steps) await story.play(step);
  } finally {
    await story.stage.stop();
  }
  return [...story.faults];
}

it.each([
  ['a repair and an upload', true, 'repair lose upload restore:-1 lose offer'],
  ['an undo', true, 'lose offer undo restart fail-lists lose offer'],
  ['an acceptance', true, 'lose write back-up accept restore:1 lose restore:0'],
  ['an upload', false, 'lose upload restore:-1 lose offer'],
])('follows the data through %s (cluster ID: %s)', (_, hasId, text) =>
  expect(play(stepsOf(text), hasId)).resolves.toEqual([]),
);
