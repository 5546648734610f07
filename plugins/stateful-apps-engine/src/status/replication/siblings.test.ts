import { canMove } from './siblings';

it.each([
  [{}, true],
  [{ pinnedToNodes: ['a'] }, false],
  [{ pinnedToNodes: ['a', 'b'] }, undefined],
  [{ pinnedToZones: ['east'] }, undefined],
  [undefined, undefined],
])('a pod with the volume %j can move: %s', (volume, expected) => {
  expect(canMove({}, [volume])).toBe(expected);
});
