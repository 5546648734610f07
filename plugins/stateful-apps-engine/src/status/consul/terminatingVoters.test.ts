import { loadFixture } from '../../__fixtures__';
import { assessApp } from '../assessApp';

/** Three servers that all still respond; the first `count` were just deleted. */
function assess(count: number) {
  const inputs = loadFixture('consul-no-volume');
  const deletionTimestamp = new Date(
    Date.parse(inputs.now) + 30_000,
  ).toISOString();
  inputs.pods = inputs.pods.map(pod =>
    pod.ordinal! < count
      ? { ...pod, deletionTimestamp, deletionGracePeriodSeconds: 30 }
      : pod,
  );
  return assessApp(inputs, 1);
}

describe('voters whose pods are terminating', () => {
  it.each([
    [0, 'Can tolerate 1 more server failure.'],
    [1, '1 of 3 voters is terminating, so the failure tolerance may drop.'],
    [2, '2 of 3 voters are terminating, so writes may stop.'],
    [3, '3 of 3 voters are terminating, so writes may stop.'],
  ])('with %i, the status says: %s', (count, sentence) => {
    const { quorum, verdict } = assess(count);
    expect(quorum?.sentence).toBe(sentence);
    expect(verdict.sentence).toContain(sentence);
  });

  it('still count as alive, but add no failure tolerance', () => {
    expect(assess(1).quorum).toMatchObject({ aliveVoters: 3, canLose: 0 });
  });
});
