import { loadFixture } from '../../../__fixtures__';
import { ContainerFacts } from '../../../common';
import { assessApp } from '../../assessApp';

/** The second pod has another container, which has stopped. */
function withStopped(seconds: number, more: Partial<ContainerFacts> = {}) {
  const inputs = loadFixture('consul-persistent-healthy');
  const at = new Date(Date.parse(inputs.now) - seconds * 1000).toISOString();
  const pod = inputs.pods[1];
  pod.conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: at }];
  pod.containers.push({
    name: 'exporter',
    image: 'exporter',
    init: false,
    ready: false,
    restartCount: 0,
    state: 'terminated',
    exitCode: 0,
    finishedAt: at,
    ...more,
  });
  return assessApp(inputs, 1);
}

describe('a container that stays terminated', () => {
  it.each([0, 3])(
    'requires action after a minute, with exit code %d',
    exitCode => {
      const { verdict, identities } = withStopped(61, { exitCode });
      expect(verdict).toMatchObject({
        state: 'needs-person',
        reason: 'ContainerFails',
      });
      expect(identities[1]).toMatchObject({
        sentence: `Container exporter exited with code ${exitCode}, and Kubernetes has not restarted it.`,
        next: { requests: [{ repair: 'restart-pod', ordinal: 1 }] },
      });
    },
  );

  it.each<[string, number, Partial<ContainerFacts>]>([
    ['has only just stopped', 59, {}],
    ['is an init container', 120, { init: true }],
  ])('is no fault if it %s', (_, seconds, more) => {
    expect(withStopped(seconds, more).verdict.state).toBe('healing');
  });
});
