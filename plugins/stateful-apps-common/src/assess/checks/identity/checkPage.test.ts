import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../assessApp';

describe('identities that serve the same page', () => {
  function reasons(change: (inputs: ReturnType<typeof loadFixture>) => void) {
    const inputs = loadFixture('web-same-page');
    change(inputs);
    return assessApp(inputs, 1).identities.map(({ reason }) => reason);
  }

  it('need a person where each has a claim of its own', () => {
    expect(reasons(() => {})).toEqual(['SamePage', 'SamePage']);
  });

  it('are well where they have one claim together', () => {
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
