import { AppInputs } from '../../../common';
import { quorumLostInputs } from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';

/** The lost servers of a rebuild have no pods, and only this many nodes take pods. */
function withNodes(count: number, required = true): AppInputs {
  const inputs = quorumLostInputs();
  const [survivor] = inputs.pods;
  const own = inputs.nodes.find(it => it.name === survivor.nodeName)!;
  const spare = inputs.nodes.filter(it => it !== own).slice(0, count - 1);
  const topologyKey = 'kubernetes.io/hostname';
  return {
    ...inputs,
    statefulSet: {
      ...inputs.statefulSet,
      separation: {
        rules: [{ by: 'podAntiAffinity', required, topologyKey }],
        requiredTerms: Number(required),
      },
    },
    pods: [survivor],
    nodes: inputs.nodes.map(it =>
      [own, ...spare].includes(it) ? it : { ...it, ready: 'Unknown' },
    ),
  };
}

const refusalOf = (inputs: AppInputs) =>
  planRepair(inputs)!.guards.find(it => it.guard === 'CanFormAgain')!.sentence;

it.each([
  [1, 'Add 2 nodes: required pod anti-affinity allows one server per node'],
  [2, 'Add 1 node: required pod anti-affinity allows one server per node'],
])('says how many nodes a rebuild lacks beside %i', (count, words) => {
  expect(refusalOf(withNodes(count))).toContain(words);
});

it('asks for no node if enough exist, or if servers may share one', () => {
  expect(refusalOf(withNodes(3))).toContain('get their pods running');
  expect(refusalOf(withNodes(1, false))).toContain('get their pods running');
});
