import { loadFixture } from '../../__fixtures__';
import { AppInputs, SeparationFacts } from '../../common';
import { assessApp } from '../assessApp';

type Rule = SeparationFacts['rules'][number];

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';

const inOneZone = ({ nodes }: AppInputs) => {
  for (const node of nodes) node.zone = 'a';
};
const unreadable = (inputs: AppInputs) => {
  inputs.nodes = [];
};

describe('three servers on three nodes', () => {
  it.each<[string, Rule['by'], string, (inputs: AppInputs) => void, string]>([
    [
      'spread over as many zones',
      'topologySpreadConstraints',
      ZONE,
      () => {},
      'kept',
    ],
    [
      'spread over one zone',
      'topologySpreadConstraints',
      ZONE,
      inOneZone,
      'by-chance',
    ],
    [
      'spread over zones that are not known',
      'topologySpreadConstraints',
      ZONE,
      unreadable,
      'by-chance',
    ],
    [
      'spread over nodes that cannot be read',
      'topologySpreadConstraints',
      HOST,
      unreadable,
      'kept',
    ],
    ['that may not share a zone', 'podAntiAffinity', ZONE, inOneZone, 'kept'],
  ])('%s', (_, by, topologyKey, change, verdict) => {
    const inputs = loadFixture('consul-no-volume');
    inputs.statefulSet.separation = {
      rules: [{ by, required: true, topologyKey }],
      requiredTerms: 0,
    };
    change(inputs);
    expect(assessApp(inputs, 1).set.apart?.verdict).toBe(verdict);
  });
});
