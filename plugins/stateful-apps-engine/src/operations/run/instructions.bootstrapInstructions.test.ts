import { onEmptyDir, quorumLostInputs, runOf } from '../__testUtils__';
import { nextMove } from './nextMove';

const lost = quorumLostInputs();

/** The final message after waiting for a leader has timed out. */
function whyNoLeader(inputs: typeof lost): string {
  const { steps } = runOf(inputs).plan;
  const run = runOf(inputs, steps.findIndex(it => it.isPointOfNoReturn) + 1);
  const now = new Date(Date.parse(inputs.now) + 421_000).toISOString();
  const move = nextMove(run, { ...inputs, now, probes: new Map() });
  expect(move).toMatchObject({ move: 'end', state: 'needs-person' });
  return 'why' in move ? move.why! : '';
}

it('advises deleting all pods again if no new cluster forms', () => {
  const why = whyNoLeader(lost);
  expect(why).toContain('delete all pods again, as in step 4.');
  expect(why).toContain('Continue manually with step 5 of 11');
});

it('never advises deleting a pod that holds the data', () => {
  expect(whyNoLeader(onEmptyDir(lost))).not.toContain('delete all pods');
});
