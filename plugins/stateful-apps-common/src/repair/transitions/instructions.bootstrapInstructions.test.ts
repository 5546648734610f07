import { onEmptyDir, quorumLostInputs, runOf } from '../__testUtils__';
import { nextMove } from '../nextMove';

const lost = quorumLostInputs();

/** What is said once nobody waits any more for a leader after the point of no return. */
function whyNoLeader(inputs: typeof lost): string {
  const { steps } = runOf(inputs).plan;
  const run = runOf(inputs, steps.findIndex(it => it.isPointOfNoReturn) + 1);
  const now = new Date(Date.parse(inputs.now) + 421_000).toISOString();
  const move = nextMove(run, { ...inputs, now, probes: new Map() });
  expect(move).toMatchObject({ move: 'end', state: 'needs-person' });
  return 'why' in move ? move.why! : '';
}

it('has all pods deleted once more where no new cluster forms', () => {
  const why = whyNoLeader(lost);
  expect(why).toContain('delete all pods once more, as in step 4.');
  expect(why).toContain('Go on by hand with step 5 of 11');
});

it('has no pod deleted where the data are in it', () => {
  expect(whyNoLeader(onEmptyDir(lost))).not.toContain('delete all pods');
});
