import { ConfigReader } from '@backstage/config';
import { readCopyLocation } from './readCopyLocation';

const read = (store, observed) =>
  readCopyLocation(new ConfigReader({ statefulApps: { backups: { store } } }), {
    copyLocation: observed,
  });

it.each([
  [' Remote ', undefined, { location: 'remote', isLocationStated: true }],
  ['node', undefined, { location: 'node', isLocationStated: true }],
  ['storage', 'remote', { location: 'storage', isLocationStated: true }],
  ['remote', 'storage', { location: 'storage' }],
  ['remote', 'remote', { location: 'remote' }],
  ['', 'remote', { location: 'remote' }],
])(
  'takes the lesser of the stated %j and the observed %s',
  (copyLocation, observed, expected) =>
    expect(read({ copyLocation }, observed)).toEqual(expected),
);

it.each([
  [undefined, undefined, 'is not set'],
  ['a word', undefined, 'is not set'],
  [{ copyLocation: 'volume' }, undefined, 'is "volume"'],
  [{ copyLocation: true }, undefined, 'is true'],
  [{ copyLocation: 'nod' }, 'remote', 'is "nod"'],
])('has no location for %j and the observed %s', (store, observed, cause) =>
  expect(read(store, observed)).toEqual({
    warning: expect.stringContaining(`store.copyLocation ${cause}. Set it`),
  }),
);
