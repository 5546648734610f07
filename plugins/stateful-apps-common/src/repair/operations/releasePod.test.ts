import { loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../lib/__testUtils__/annotatedBy';
import { AppInputs } from '../../model';
import { planRepair } from '../planRepair';

const lost = loadFixture('node-lost-terminating');

const plan = (inputs: AppInputs) =>
  planRepair(inputs, { repair: 'release-pod', ordinal: 0 })!;

describe('to release a pod', () => {
  const annotations = annotatedBy(
    plan(lost).guards[0].command!,
    'ada@example.com',
  );
  const said = { ...lost, statefulSet: { ...lost.statefulSet, annotations } };

  it('takes the word of a person that its machine is off', () => {
    const { guards, steps } = plan(said);
    expect(guards[0].sentence).toContain('by the word of ada@example.com');
    expect(steps.map(({ action }) => action)).toMatchObject([
      {
        type: 'delete-pods',
        pods: [{ pod: 'consul-0' }],
        gracePeriodSeconds: 0,
      },
      { type: 'await', until: 'voters' },
    ]);
  });

  it('waits for its servers also where nobody may ask them', () => {
    const probingOff = 'Members are not asked.';
    const { steps } = plan({ ...said, probes: new Map(), probingOff });
    expect(steps.at(-1)!.action).toEqual({ type: 'await', until: 'voters' });
  });

  it('does not wait for a pod that another lost node holds, whatever its server said last', () => {
    const { nodeName } = said.pods.find(({ ordinal }) => ordinal === 1)!;
    const nodes = said.nodes.map(node =>
      node.name === nodeName ? { ...node, ready: 'Unknown' as const } : node,
    );
    for (const probes of [said.probes, new Map()]) {
      const { steps } = plan({ ...said, nodes, probes });
      expect(steps.map(({ action }) => action?.type)).toEqual(['delete-pods']);
    }
  });

  it('does not wait either for a pod whose node is not ready, or deleted', () => {
    const { nodeName } = said.pods.find(({ ordinal }) => ordinal === 1)!;
    const node = said.nodes.find(({ name }) => name === nodeName)!;
    const rest = said.nodes.filter(other => other !== node);
    const notReady = { ...node, ready: 'False' as const };
    for (const nodes of [[...rest, notReady], rest]) {
      const { steps } = plan({ ...said, nodes });
      expect(steps.map(({ action }) => action?.type)).toEqual(['delete-pods']);
    }
  });

  it.each<[string, Partial<AppInputs>]>([
    [
      'on an earlier outage',
      { nodes: said.nodes.map(node => ({ ...node, readySince: said.now })) },
    ],
    [
      'where nobody knows whether its node is back',
      {
        freshness: said.freshness.map(item =>
          item.resource === 'nodes' ? { ...item, state: 'stale' } : item,
        ),
      },
    ],
  ])('does not take it %s', (_what, changes) => {
    const { refusedBy, steps } = plan({ ...said, ...changes });
    expect({ refusedBy, steps }).toEqual({
      refusedBy: 'GoneForGood',
      steps: [],
    });
  });
});
