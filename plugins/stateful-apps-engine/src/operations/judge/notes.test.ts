import { loadFixture } from '../../__fixtures__';
import { planRepair } from '../plan/planRepair';

it.each([
  [2, ['Consul tolerates 1 server failure now, and none afterwards.']],
  [5, []],
])('scaling three Consul servers to %d notes %j', (replicas, expected) => {
  const inputs = loadFixture('consul-healthy');
  const { guards, notes = [] } = planRepair(inputs, {
    repair: 'scale',
    replicas,
  });
  expect(guards.filter(it => it.outcome !== 'pass')).toEqual([]);
  expect(notes.filter(it => it.includes('tolerates'))).toEqual(expected);
});
