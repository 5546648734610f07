import { loadFixture } from '../../__fixtures__';
import { renameNodes } from '../../status/__testUtils__/renameNodes';
import { createForecastCase } from '../ForecastCase';
import { currentRaftState } from './raftState';

it.each<[string, (name: string) => string]>([
  ['their pods', name => name],
  ['their hosts', name => `${name}.consul.course.svc.cluster.local`],
])('expects voters with data to return, named by %s', (_, rename) => {
  const inputs = renameNodes(loadFixture('consul-quorum-away'), rename);
  const { servers } = currentRaftState(createForecastCase(inputs))!;
  const returning = servers.flatMap(({ ordinal, voter, votesAt }) =>
    voter && votesAt !== undefined ? [ordinal] : [],
  );
  expect(returning.sort()).toEqual([1, 2]);
});
