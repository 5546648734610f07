import { loadFixture } from '../../__fixtures__';
import { Advice, AppInputs } from '../../common';
import { advise } from '../advise';

/** Recommendations for three servers with a strict zone spread. */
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

describe('NotKeptApart for pods that are spread over zones', () => {
  it('is not reported if each pod has its own zone', () => {
    const { items, notChecked } = adviceWith(() => {});
    const reasons = [...items, ...notChecked].map(each => each.reason);
    expect(reasons).not.toContain(reason);
  });

  it('is reported if there are fewer zones than pods', () => {
    const { items } = adviceWith(({ nodes }) => {
      for (const node of nodes) node.zone = 'a';
    });
    expect(items.find(each => each.reason === reason)?.sentence).toBe(
      'Pods run on different nodes only if possible (topologySpreadConstraints, fewer topology domains than pods).',
    );
  });

  it('is skipped until the zones are known', () => {
    const { items, notChecked } = adviceWith(inputs => {
      inputs.nodes = [];
    });
    expect(items.map(each => each.reason)).not.toContain(reason);
    expect(notChecked).toContainEqual({
      reason,
      why: 'Unknown whether pods share a topology.kubernetes.io/zone.',
    });
  });
});
