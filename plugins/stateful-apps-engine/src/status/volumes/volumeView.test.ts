import { loadFixture } from '../../__fixtures__';
import { assessApp } from '../assessApp';

describe('a PVC that does not exist', () => {
  /**
   * The first server's PVCs, if all are missing and the pod template also names
   * a shared one.
   */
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

  const fault = { phase: 'Missing', why: 'The PVC does not exist.' };

  it('is a fault while there is a pod', () => {
    expect(claims({ hasPod: true })).toEqual([
      { name: 'data-consul-persistent-0', ...fault },
    ]);
  });

  it('is created with the next pod only if it has a template', () => {
    expect(claims({ hasPod: false })).toEqual([
      {
        name: 'data-consul-persistent-0',
        phase: 'Missing',
        why: 'The PVC is created with the next pod.',
        comesWithPod: true,
      },
      { name: 'shared', ...fault },
    ]);
  });
});
