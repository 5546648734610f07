import * as fc from 'fast-check';
import { FIXTURE_NAMES, loadFixture } from '../__fixtures__';
import { budget, chartApp, PEERS } from '../__testUtils__/chartApp';
import {
  AppInputs,
  compareHarms,
  FORECAST_HARMS,
  ForecastHarm,
  ForecastImpact,
  impactOf,
  impactRank,
  labelsOf,
  worstImpact,
} from '../common';
import { countOutcomes, forecastSortKey } from './cluster';
import { drainOrder } from './drainOrder';
import { forecast } from './forecast';

const DRAIN = { type: 'drain-node', node: 'node-0' } as const;

function expectNoMilder(summary: ForecastImpact, part: ForecastImpact) {
  expect(compareHarms(summary.harm, part.harm)).toBeGreaterThanOrEqual(0);
  expect(impactRank(summary)).toBeGreaterThanOrEqual(impactRank(part));
  expect(labelsOf(summary)).toEqual(
    expect.arrayContaining(labelsOf(part).filter(it => it !== part.harm)),
  );
}

describe('a summary', () => {
  const flag = fc.constantFrom(true as const, undefined);
  const impacts = fc.array(
    fc.record({
      harm: fc.constantFrom(...(Object.keys(FORECAST_HARMS) as ForecastHarm[])),
      isBlocked: flag,
      isUnknown: flag,
    }),
    { minLength: 1 },
  );

  it('is no milder than any part, and invents nothing', async () => {
    await fc.assert(
      fc.property(impacts, parts => {
        const apps = parts.map((impact, index) => ({
          id: `one/shop/${index}`,
          state: 'healthy' as const,
          outcome: 'unknown' as const,
          sentence: '',
          impact,
        }));
        const { impact, labelCounts } = countOutcomes(apps, 'unaffected');
        const labels = parts.flatMap(labelsOf);
        for (const part of parts) expectNoMilder(impact!, part);
        expect(labels).toEqual(expect.arrayContaining(labelsOf(impact!)));
        expect(
          labelCounts!.flatMap(it => Array(it.count).fill(it.label)).sort(),
        ).toEqual(labels.sort());

        const ranks = apps
          .sort((a, b) => (forecastSortKey(a) < forecastSortKey(b) ? -1 : 1))
          .map(it => impactRank(it.impact));
        expect(ranks).toEqual([...ranks].sort((a, b) => b - a));
      }),
    );
  });

  it('of one app is no milder than its outcome', async () => {
    const node = fc.constantFrom('node-1', 'node-2', 'node-3');
    const question = fc.oneof(
      fc.record({ type: fc.constant('drain-node' as const), node }),
      fc.record({ type: fc.constant('lose-node' as const), node }),
      fc.constant({ type: 'replace-nodes' as const }),
      fc.constant({ type: 'roll-out' as const }),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...FIXTURE_NAMES), question, (name, ask) => {
        const answer = forecast(loadFixture(name), ask);
        expect(answer.impact).toBeDefined();
        const harm =
          (answer.staysAvailable && 'others-serve') ??
          (answer.mayStayAvailable && 'some-pods-stop') ??
          (answer.staysDown && 'down');
        expectNoMilder(
          answer.impact,
          harm ? { harm } : impactOf(answer.outcome),
        );
      }),
      { numRuns: 200 },
    );
  });

  it('never sorts what is blocked or unknown among the safe', () => {
    const order: ForecastImpact[] = [
      { harm: 'none' },
      { harm: 'reduced-capacity' },
      { harm: 'none', isBlocked: true },
      { harm: 'none', isUnknown: true },
      { harm: 'at-risk' },
      { harm: 'down' },
      worstImpact([{ harm: 'down' }, { harm: 'none', isBlocked: true }]),
      { harm: 'quorum-lost' },
    ];
    expect(
      [...order].reverse().sort((a, b) => impactRank(a) - impactRank(b)),
    ).toEqual(order);
  });
});

describe('the impact of a drain', () => {
  const together = { replicas: 3, nodeOf: () => 0 };
  it.each([
    ['a pinned single replica', {}, 'reduced', ['down']],
    [
      'a PDB that holds every pod',
      { others: [budget({ maxUnavailable: 0 })] },
      'blocked',
      ['blocked'],
    ],
    [
      'a PDB that lets one pod go',
      { ...together, others: [budget({ maxUnavailable: 1 }, 1)] },
      'blocked',
      ['reduced-capacity', 'blocked'],
    ],
    [
      'a PDB that lets a majority go',
      { ...together, env: PEERS, others: [budget({ maxUnavailable: 2 }, 2)] },
      'blocked',
      ['at-risk', 'blocked'],
    ],
    [
      'a pinned single replica with files of unknown value',
      { emptyDirs: { other: '/var/lib/other' } },
      'unknown',
      ['down', 'unknown'],
    ],
  ])('on %s', (_, app, outcome, labels) => {
    const answer = forecast(chartApp(app), DRAIN);
    expect([answer.outcome, labelsOf(answer.impact!)]).toEqual([
      outcome,
      labels,
    ]);
  });

  it('keeps an outage in view if new pods are rejected', () => {
    const inputs = { ...chartApp(), recovery: { podRejection: 'quota' } };
    expect(forecast(inputs as AppInputs, DRAIN)).toMatchObject({
      outcome: 'at-risk',
      impact: { harm: 'down' },
    });
  });

  it('warns in the drain order', () => {
    expect(drainOrder(chartApp()).sentence).toMatch(
      /^Do not drain node-0 now: The app is down/,
    );
  });
});

describe('a leftover PVC', () => {
  function scaledDown(inputs: AppInputs, replicas: number): AppInputs {
    const { statefulSet, pods } = inputs;
    return {
      ...inputs,
      statefulSet: { ...statefulSet, replicas },
      pods: pods.filter(it => it.ordinal! < replicas),
    };
  }
  const inputs = scaledDown(chartApp({ replicas: 7 }), 1);

  it('is lost with its node, and survives a drain', () => {
    const on = (type: 'lose-node' | 'drain-node', node: string) =>
      forecast(inputs, { type, node });
    expect(on('lose-node', 'node-1')).toMatchObject({
      outcome: 'data-lost',
      impact: { harm: 'data-lost' },
      sentence: expect.stringContaining('PVC data-db-1, whose'),
    });
    expect(on('drain-node', 'node-1').outcome).toBe('unaffected');
    expect(on('lose-node', 'node-8').outcome).toBe('unaffected');
  });

  it('is named in the forecast of an upgrade, however many there are', () => {
    const { sentence, summary } = forecast(inputs, { type: 'replace-nodes' });
    for (const { name } of inputs.claims.slice(1))
      expect(summary ?? sentence).toContain(name);
  });

  it('on an unknown node makes the outcome unknown', () => {
    const persistentVolumes = inputs.persistentVolumes.map(it =>
      it.name === 'pvc-data-db-1'
        ? { ...it, source: 'hostPath', pinnedToNodes: undefined }
        : it,
    );
    expect(
      forecast(
        { ...inputs, persistentVolumes },
        { type: 'lose-node', node: 'node-8' },
      ),
    ).toMatchObject({
      impact: { isUnknown: true },
      sentence: expect.stringContaining('data-db-1'),
    });
  });

  it('on a network disk is unaffected', () => {
    const persistentVolumes = inputs.persistentVolumes.map(it => ({
      ...it,
      source: 'csi',
      pinnedToNodes: undefined,
    }));
    expect(
      forecast(
        { ...inputs, persistentVolumes },
        { type: 'lose-node', node: 'node-1' },
      ).outcome,
    ).toBe('unaffected');
  });

  it('of a removed Consul server is named, but is no loss', () => {
    const consul = loadFixture('consul-persistent-healthy');
    const [claim] = consul.claims;
    const answer = forecast(
      {
        ...consul,
        nodes: [...consul.nodes, { ...consul.nodes[0], name: 'spare' }],
        claims: [
          ...consul.claims,
          { ...claim, name: 'data-consul-3', volumeName: 'left' },
        ],
        persistentVolumes: [
          ...consul.persistentVolumes,
          {
            ...consul.persistentVolumes[0],
            name: 'left',
            pinnedToNodes: ['spare'],
          },
        ],
      },
      { type: 'lose-node', node: 'spare' },
    );
    expect(answer).toMatchObject({
      outcome: 'continues',
      sentence: expect.stringContaining('data-consul-3'),
    });
  });
});
