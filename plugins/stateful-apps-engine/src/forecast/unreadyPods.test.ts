import { budget, chartApp, makeUnready } from '../__testUtils__/chartApp';
import { assessApp } from '../status/assessApp';
import { drainOrder } from './drainOrder';
import { forecast } from './forecast';

const drain = node => ({ type: 'drain-node', node });

/** Two replicas, just after the drain of node-0 has left db-0 Pending. */
function afterDrain(options = {}) {
  const app = chartApp({ replicas: 2, ...options });
  app.nodes[0].unschedulable = true;
  app.pods[0] = {
    ...app.pods[0],
    creationTimestamp: app.now,
    phase: 'Pending',
    nodeName: undefined,
    containers: [],
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        reason: 'Unschedulable',
        lastTransitionTime: app.now,
      },
    ],
  };
  expect(assessApp(app, 1).identities[0].state).toBe('healing');
  return app;
}

function withDeadNode(options = {}) {
  const app = chartApp({ replicas: 2, ...options });
  app.nodes[0].ready = 'Unknown';
  makeUnready(app, 0);
  return app;
}

describe('a pod that is not ready yet', () => {
  it('does not keep its app up, and the forecast says what its return changes', () => {
    const app = afterDrain();
    expect(forecast(app, drain('node-1'))).toMatchObject({
      impact: { harm: 'down' },
      sentence: expect.stringContaining(
        'Once db-0 is ready, the forecast is "Reduced capacity".',
      ),
    });
    expect(drainOrder(app).sentence).toMatch(/^Do not drain node-1/);
    expect(forecast(app, { type: 'lose-node', node: 'node-3' }).outcome).toBe(
      'unaffected',
    );
  });

  it('holds the later pods of an ordered StatefulSet', () => {
    const app = afterDrain({ spec: { podManagementPolicy: 'OrderedReady' } });
    expect(
      forecast(app, { type: 'delete-pods', ordinals: [1] }).impact.harm,
    ).toBe('down');
  });

  it('hides no loss behind the PDB that its return releases', () => {
    const app = afterDrain({ others: [budget({ maxUnavailable: 1 })] });
    expect(
      forecast(app, { type: 'replace-nodes', node: 'node-1' }).impact,
    ).toEqual({
      harm: 'data-lost',
      isBlocked: true,
    });
  });
});

it('does not count on a pod that is terminating', () => {
  const app = chartApp({ replicas: 2 });
  app.pods[0].deletionTimestamp = '2026-11-22T10:00:20Z';
  expect(forecast(app, drain('node-1')).impact.harm).toBe('down');
});

describe('a pod on a node that is down', () => {
  it.each([drain('node-0'), { type: 'replace-nodes', node: 'node-0' }])(
    'blocks %j',
    question => {
      const { impact, sentence, summary } = forecast(
        withDeadNode({ claims: {} }),
        question,
      );
      expect(impact.isBlocked).toBe(true);
      expect(summary ?? sentence).toContain(
        'node-0 is down, so db-0 cannot terminate',
      );
    },
  );

  it.each([
    drain('node-0'),
    { type: 'delete-pods', ordinals: [0] },
    { type: 'roll-out' },
  ])('does not return after %j', question => {
    const { impact, sentence } = forecast(
      withDeadNode({ replicas: 1, claims: {} }),
      question,
    );
    expect(impact.harm).toBe('down');
    expect(sentence).not.toMatch(/recreates|uncordoned/);
  });

  it('still loses its disk with the node', () => {
    expect(
      forecast(withDeadNode(), { type: 'replace-nodes', node: 'node-0' })
        .impact,
    ).toEqual({
      harm: 'data-lost',
      isBlocked: true,
    });
  });
});
