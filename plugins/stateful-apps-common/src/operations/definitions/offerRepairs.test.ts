import {
  assessApp,
  FixtureName,
  loadFixture,
} from '@stateful-apps/engine/testUtils';
import { offerRepairs } from './OPERATIONS';

function offeredFor(name: FixtureName): string[] {
  return offerRepairs(assessApp(loadFixture(name), 1)).map(request => {
    const about = 'ordinal' in request ? ` ${request.ordinal}` : '';
    return `${request.repair}${about}`;
  });
}

describe('offerRepairs', () => {
  it.each<[FixtureName, string[]]>([
    ['scaled-to-zero', ['scale']],
    [
      'web-two-identities',
      ['restart-pod 0', 'restart-pod 1', 'restart', 'roll-back', 'scale'],
    ],
  ])('offers only applicable operations for %s', (name, offered) => {
    expect(offeredFor(name)).toEqual(offered);
  });

  it.each<[FixtureName, string]>([
    ['consul-persistent-healthy', 'refresh-volume 1'],
    ['consul-ghost-peer', 'remove-peer'],
    ['node-lost-terminating', 'release-pod'],
    ['rollout-stuck-after-rollback', 'free-rollout'],
  ])('offers the operation that fixes %s: %s', (name, offered) => {
    expect(offeredFor(name).join()).toContain(offered);
  });

  it('does not offer to recreate a PVC that is created with its pod', () => {
    expect(offeredFor('pending-no-storage')).not.toContain('recreate-claim 1');
  });

  it('does not offer to restart the last server that has the data', () => {
    expect(offeredFor('consul-quorum-lost-survivor-has-data')).toEqual([
      'scale',
    ]);
  });
});
