import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../assessApp';

describe('replicas that serve the same page', () => {
  function reasons(change: (inputs: ReturnType<typeof loadFixture>) => void) {
    const inputs = loadFixture('web-same-page');
    change(inputs);
    return assessApp(inputs, 1).identities.map(({ reason }) => reason);
  }

  it('require action if each has its own PVC', () => {
    expect(reasons(() => {})).toEqual(['SamePage', 'SamePage']);
  });

  it('are healthy if they share a PVC', () => {
    const together = reasons(({ statefulSet, pods }) => {
      statefulSet.claimTemplates = [];
      for (const { volumes } of pods) {
        const pages = volumes.find(({ name }) => name === 'www')!;
        pages.claimName = 'www-web-same-0';
      }
    });
    expect(together).toEqual(['Healthy', 'Healthy']);
  });
});
