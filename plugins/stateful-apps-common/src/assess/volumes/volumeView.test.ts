import { loadFixture } from '../../__fixtures__';
import { assessApp } from '../assessApp';

describe('a claim that does not exist', () => {
  /** The claims of the first server, where all are gone and the set also names one that all pods share. */
  function claims({ hasPod }: { hasPod: boolean }) {
    const inputs = loadFixture('consul-persistent-healthy');
    const shared = {
      name: 'shared',
      source: 'persistentVolumeClaim',
      claimName: 'shared',
    };
    inputs.claims = [];
    inputs.statefulSet.templateVolumes.push(shared);
    if (!hasPod) inputs.pods = [];
    return assessApp(inputs, 1).identities[0].volumes.flatMap(
      ({ claim }) => claim ?? [],
    );
  }

  const fault = { phase: 'Missing', why: 'The claim does not exist.' };

  it('is a fault while there is a pod', () => {
    expect(claims({ hasPod: true })).toEqual([
      { name: 'data-consul-persistent-0', ...fault },
    ]);
  });

  it('comes with the next pod only where a template makes it', () => {
    expect(claims({ hasPod: false })).toEqual([
      {
        name: 'data-consul-persistent-0',
        phase: 'Missing',
        why: 'The claim is made with the next pod.',
        comesWithPod: true,
      },
      { name: 'shared', ...fault },
    ]);
  });
});
