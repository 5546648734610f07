import { countOutcomes, describeCoverage } from './cluster';

const notLive = resource => ({ notLive: [{ resource, state: 'stale' }] });

it.each([
  ['live data', {}, false, 'unaffected'],
  ['stale events', notLive('events'), false, 'unaffected'],
  ['stale pods', notLive('pods'), true, 'unknown'],
  ['stale PDBs', notLive('poddisruptionbudgets'), true, 'unknown'],
  ['unwatched namespaces', { isLimited: true }, true, 'unaffected'],
])(
  'judges a cluster with no known app and %s',
  (_, status, partial, outcome) => {
    const coverage = describeCoverage({ status: { notLive: [], ...status } });
    expect([
      coverage.partial,
      countOutcomes([], coverage.atBest).outcome,
    ]).toEqual([partial, outcome]);
  },
);
