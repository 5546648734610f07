import { loadFixture } from '../../__fixtures__';
import { StatefulSetFacts } from '../../common';
import { AppObjects } from '../../recommendations/__testUtils__/AppObjects';
import { withTemplate } from '../__testUtils__/withTemplate';
import { forecast } from '../forecast';

function rollout(change: Partial<StatefulSetFacts> = {}) {
  const inputs = withTemplate(
    loadFixture('consul-no-volume'),
    AppObjects.load('course-2'),
    change,
  );
  return forecast(inputs, { type: 'roll-out' });
}

describe('the remedy for a risky rollout', () => {
  it('is the minReadySeconds of the recommended preset, which is enough', () => {
    expect(rollout().sentence).toContain('minReadySeconds: 30');
    expect(rollout({ minReadySeconds: 30 }).outcome).toBe('continues');
  });
});
