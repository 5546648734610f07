import { assessApp } from './assessApp';
import { loadFixture } from '../__fixtures__/loadFixture';

describe('an image that CRI-O rejects', () => {
  it('requires action, and names the setting', () => {
    const inputs = structuredClone(loadFixture('web-two-identities'));
    const [pod] = inputs.pods;
    Object.assign(pod, { phase: 'Pending', ready: false });
    Object.assign(pod.containers[0], {
      state: 'waiting',
      reason: 'ImageInspectError',
      ready: false,
    });
    expect(assessApp(inputs, 1).identities[0]).toMatchObject({
      state: 'needs-person',
      next: { sentence: expect.stringContaining('defaultImages') },
    });
  });
});
