import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../assessApp';

const verdictOf = (name, apiServerSpeed) =>
  assessApp({ ...loadFixture(name), apiServerSpeed }, 1).verdict;

describe('a slow API server', () => {
  it.each(['consul-healthy', 'consul-all-hang'])(
    'leaves the status of %s unchanged',
    name => {
      expect(verdictOf(name, 'slow')).toEqual(verdictOf(name));
    },
  );

  it.each([
    'consul-healthy',
    'consul-all-hang',
    'consul-changing',
    'consul-one-silent',
    'stale-watch',
  ])('gives %s the one status once it is too slow', name => {
    expect(verdictOf(name, 'too-slow')).toMatchObject({
      state: 'unknown',
      reason: 'ApiServerSlow',
    });
  });

  it('does not hide a proven outage', () => {
    const { reason } = verdictOf('consul-quorum-lost', 'too-slow');
    expect(reason).toBe('QuorumLost');
  });
});
