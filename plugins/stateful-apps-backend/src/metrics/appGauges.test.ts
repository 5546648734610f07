import { makeView } from '../__testUtils__/makeView';
import { appGauges } from './appGauges';

const NOW = '2026-11-22T10:00:00.000Z';

function toleranceOf(state, leader?: string, app: object = { kind: 'consul' }) {
  const quorum = { leader, canLose: 1, sentence: '' };
  const view = { ...makeView({ state, quorum }), ...app };
  const watcher = {
    freshness: () => [{ resource: 'pods', state: 'live', since: NOW }],
    answeredAt: () => NOW,
  };
  const gauges = appGauges({
    fleet: { clusters: () => new Map([[view.ref.cluster, { watcher }]]) },
    store: { records: () => [{ view, assessed: view }] },
    clock: { now: () => Date.parse(NOW) },
  } as any);
  return gauges.find(it => it.name.endsWith('tolerance'))!.read()[0]?.[0];
}

describe('the failure tolerance', () => {
  it('is 0 without a leader, even if all voters are alive', () => {
    expect(toleranceOf('needs-person', 'consul-0')).toBe(1);
    expect(toleranceOf('needs-person')).toBe(0);
  });

  it('has a series for another app only if it has a provider', () => {
    const etcd = { kind: 'other', provider: 'etcd' };
    expect(toleranceOf('healthy', 'etcd-0', etcd)).toBe(1);
    expect(toleranceOf('unknown', 'etcd-0', etcd)).toBe(-1);
    expect(toleranceOf('healthy', 'db-0', { kind: 'other' })).toBeUndefined();
  });
});

it.each([
  ['protected', 'live', [0]],
  ['unprotected', 'live', [1]],
  ['failing', 'live', [2]],
  ['unknown', 'live', [-1]],
  ['no-data', 'live', []],
  ['protected', 'failed', [-1]],
])('exports the protection %s under a %s watch', (state, watch, values) => {
  const view = { ...makeView({}), protection: { state, reason: '' } };
  const watcher = {
    freshness: () => [{ resource: 'pods', state: watch, since: NOW }],
    answeredAt: () => NOW,
  };
  const gauge = appGauges({
    fleet: { clusters: () => new Map([[view.ref.cluster, { watcher }]]) },
    store: { records: () => [{ view }] },
    clock: { now: () => Date.parse(NOW) },
  } as any).find(it => it.name === 'stateful_apps.app.protection');
  expect(gauge?.read().map(([value]) => value)).toEqual(values);
});

describe('the volume usage', () => {
  it('is that of the fullest PVC, and has no series without one', () => {
    const records = [[40, 97], [undefined]].map(percents => {
      const volumes = percents.map(usedPercent => ({ usedPercent }));
      const identities = [{ ordinal: 0, state: 'healthy', volumes }];
      return { view: { ...makeView({ kind: 'web' }), identities } };
    });
    const gauge = appGauges({ store: { records: () => records } } as any).find(
      it => it.name === 'stateful_apps.volume.used_ratio',
    );
    expect(gauge?.read().map(([value]) => value)).toEqual([0.97]);
  });
});
