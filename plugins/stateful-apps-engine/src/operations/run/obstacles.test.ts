import { assessApp } from '../../status/assessApp';
import {
  onEmptyDir,
  quorumLostInputs,
} from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { nextMove } from './nextMove';

describe('a quorum repair that waits for voters while the status names another remedy', () => {
  const inputs = onEmptyDir(quorumLostInputs());
  const run = runOf(
    inputs,
    runOf(inputs).plan.steps.findIndex(
      ({ action }) => action?.until === 'voters',
    ),
  );

  function moveAfter(seconds, isCancelled) {
    const now = new Date(Date.parse(inputs.now) + seconds * 1000).toISOString();
    const probes = new Map(
      [...inputs.probes].map(([uid, it]) => [uid, { ...it, at: now }]),
    );
    return nextMove(
      { ...run, why: 'Waiting.', isCancelled },
      { ...inputs, now, probes, previous: assessApp(inputs, 0) },
    );
  }

  it('waits at first', () => {
    expect(moveAfter(5, false).move).toBe('wait');
  });

  it.each([
    [5, true, 'The wait was cancelled'],
    [200, false, 'cannot finish'],
  ])('yields after %i s (cancelled: %s)', (seconds, isCancelled, why) => {
    expect(moveAfter(seconds, isCancelled)).toMatchObject({
      move: 'end',
      why: expect.stringContaining(why),
    });
  });
});
