import { loadFixture } from '../../../__fixtures__';
import { annotatedBy } from '../../../__testUtils__/annotatedBy';
import { AppInputs } from '../../../common';
import { planRepair } from '../../plan/planRepair';

const lost = loadFixture('node-lost-terminating');

const plan = (inputs: AppInputs) =>
  planRepair(inputs, { repair: 'release-pod', ordinal: 0 })!;

describe('force-deleting a pod', () => {
  const annotations = annotatedBy(
    plan(lost).guards[0].command!,
    'ada@example.com',
  );
  const said = { ...lost, statefulSet: { ...lost.statefulSet, annotations } };

  it('accepts a host-off confirmation', () => {
    const { guards, steps } = plan(said);
    expect(guards[0].sentence).toContain('ada@example.com confirmed');
    expect(steps.map(({ action }) => action)).toMatchObject([
      {
        type: 'delete-pods',
        pods: [{ pod: 'consul-0' }],
        gracePeriodSeconds: 0,
      },
      { type: 'await', until: 'voters' },
    ]);
  });

  it('waits for the servers even if they cannot be queried', () => {
    const probingOff = 'Members are not probed.';
    const { steps } = plan({ ...said, probes: new Map(), probingOff });
    expect(steps.at(-1)!.action).toEqual({ type: 'await', until: 'voters' });
  });

  it('does not wait for a pod on another lost node, whatever its server last reported', () => {
    const { nodeName } = said.pods.find(({ ordinal }) => ordinal === 1)!;
    const nodes = said.nodes.map(node =>
      node.name === nodeName ? { ...node, ready: 'Unknown' as const } : node,
    );
    for (const probes of [said.probes, new Map()]) {
      const { steps } = plan({ ...said, nodes, probes });
      expect(steps.map(({ action }) => action?.type)).toEqual(['delete-pods']);
    }
  });

  it('does not wait for a pod whose node is not ready or was deleted', () => {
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
      'of an earlier outage',
      { nodes: said.nodes.map(node => ({ ...node, readySince: said.now })) },
    ],
    [
      'if the state of its node is unknown',
      {
        freshness: said.freshness.map(item =>
          item.resource === 'nodes' ? { ...item, state: 'stale' } : item,
        ),
      },
    ],
  ])('rejects the confirmation %s', (_what, changes) => {
    const { refusedBy, steps } = plan({ ...said, ...changes });
    expect({ refusedBy, steps }).toEqual({
      refusedBy: 'GoneForGood',
      steps: [],
    });
  });
});
