import { ClaimFacts } from '../../common';
import { setNameOfClaim } from './deletedSets';

it.each<[string, Record<string, string>, string | undefined, string?]>([
  ['data-store-0', { app: 'store' }, 'store'],
  ['raft-data-store-12', { app: 'store' }, 'store'],
  ['data-my-store-0', { app: 'my-store' }, 'my-store', 'store'],
  ['data-shop-redis-0', { release: 'shop', app: 'redis' }, 'shop-redis'],
  ['raft-data-store-0', { tier: 'db' }, 'store', 'store'],
  ['data-store-0', {}, undefined],
  ['uploads-1', { app: 'uploads' }, undefined],
])('infers the StatefulSet of %s with labels %j', (name, labels, ...rest) => {
  const [set, expected] = rest;
  expect(setNameOfClaim({ name, labels } as ClaimFacts, expected)).toBe(set);
});
