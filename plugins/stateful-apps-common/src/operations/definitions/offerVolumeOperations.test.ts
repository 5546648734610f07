import {
  assessApp,
  FixtureName,
  loadFixture,
  underSource,
} from '@stateful-apps/engine/testUtils';
import { offerVolumeOperations } from './OPERATIONS';

it.each<[FixtureName, string[]]>([
  ['web-two-identities', ['expand-volumes']],
  ['consul-persistent-healthy', ['expand-volumes']],
  ['consul-no-volume', ['add-storage']],
  ['consul-healthy', ['add-storage']],
  ['consul-quorum-lost-survivor-has-data', []],
  ['scaled-to-zero', ['delete-claim', 'delete-claim']],
])('offers for %s: %j', (name, offered) => {
  const requests = offerVolumeOperations(assessApp(loadFixture(name), 1));
  expect(requests.map(({ repair }) => repair)).toEqual(offered);
});

it('offers no move onto PVCs under an operator', () => {
  const inputs = underSource('operator', loadFixture('consul-no-volume'));
  expect(offerVolumeOperations(assessApp(inputs, 1))).toEqual([]);
});
