import { configuredClusters } from './configuredClusters';

it.each([
  { clusters: [{ name: ' eu/old ' }] },
  { watch: { clusters: [{ name: 'eu/old' }] } },
  { repair: { enabled: false, clusters: [null, { name: 'eu/old' }] } },
  { access: { create: [{ clusters: ['eu/old'] }] } },
  { access: { services: [{ clusters: 'new, eu/old' }] } },
  { ownership: { namespaces: { 'eu/old/shop': 'team' } } },
])('finds the cluster in %j', settings => {
  expect(configuredClusters(settings)).toContain('eu/old');
});

it('takes no namespace or app for a cluster', () => {
  expect([
    ...configuredClusters({
      clusters: [
        { name: 'new', namespaces: ['old'], consul: [{ name: 'old' }] },
      ],
      ownership: { namespaces: { old: 'old' } },
    }),
  ]).toEqual(['new']);
});
