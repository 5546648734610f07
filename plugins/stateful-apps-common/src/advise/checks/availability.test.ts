import { loadFixture } from '../../__fixtures__';
import { Advice, AppInputs } from '../../model';
import { advise } from '../advise';

/** Of three servers that are spread strictly over zones. */
function adviceWith(change: (inputs: AppInputs) => void): Advice {
  const inputs = loadFixture('consul-no-volume');
  inputs.statefulSet.separation = {
    rules: [
      {
        by: 'topologySpreadConstraints',
        required: true,
        topologyKey: 'topology.kubernetes.io/zone',
      },
    ],
    requiredTerms: 0,
  };
  change(inputs);
  return advise(inputs);
}

const reason = 'NotKeptApart';

describe('advice to keep pods apart that are spread over zones', () => {
  it('is not given where each has a zone of its own', () => {
    const { items, notChecked } = adviceWith(() => {});
    const told = [...items, ...notChecked].map(each => each.reason);
    expect(told).not.toContain(reason);
  });

  it('is given where there are fewer zones than pods', () => {
    const { items } = adviceWith(({ nodes }) => {
      for (const node of nodes) node.zone = 'a';
    });
    expect(items.find(each => each.reason === reason)?.sentence).toBe(
      'Pods are kept on different nodes only where that is possible (topologySpreadConstraints, fewer places than pods).',
    );
  });

  it('waits for their zones to be known', () => {
    const { items, notChecked } = adviceWith(inputs => {
      inputs.nodes = [];
    });
    expect(items.map(each => each.reason)).not.toContain(reason);
    expect(notChecked).toContainEqual({
      reason,
      why: 'Not known whether pods share a topology.kubernetes.io/zone.',
    });
  });
});
