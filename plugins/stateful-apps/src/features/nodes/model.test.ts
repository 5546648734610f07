import {
  FORECAST_HARMS,
  ForecastHarm,
  ForecastImpact,
  NodeSummary,
} from '@stateful-apps/backstage-plugin-common';
import { worstImpact } from '@stateful-apps/backstage-plugin-common/internal';
import { whatIfMessages } from '../../translations/forecast';
import { Translate } from '../../translations/Translate';
import { labelAppearance } from '../forecast/model';
import { drainFindings, sortByRisk, sortReplicas } from './model';

/** The app named `z` runs a leader. */
function node(apps: Record<string, ForecastImpact>): NodeSummary {
  return {
    name: Object.keys(apps).join(),
    drain: 'unknown',
    impact: worstImpact(Object.values(apps)),
    replicas: Object.entries(apps).map(([app, impact]) => ({
      app,
      name: `${app}-0`,
      role: app === 'z' ? 'leader' : undefined,
      impact,
    })),
  };
}

const REDUCED = { harm: 'reduced-capacity' } as const;
const DOWN = { harm: 'down' } as const;
const BLOCKED = { harm: 'none', isBlocked: true } as const;
const UNKNOWN = { harm: 'none', isUnknown: true } as const;

it.each<[Record<string, ForecastImpact>, string]>([
  [{}, 'none: '],
  [{ a: REDUCED, b: DOWN }, 'down: b'],
  [{ a: UNKNOWN, b: DOWN }, 'down: b; unknown: a'],
  [
    { a: BLOCKED, b: { harm: 'at-risk' }, c: DOWN },
    'down: c; at-risk: b; blocked: a',
  ],
  [
    { a: REDUCED, b: { harm: 'temporarily-unavailable' } },
    'reduced-capacity: a; temporarily-unavailable: b',
  ],
])('labels a node with %j as "%s"', (apps, text) => {
  expect(
    drainFindings(node(apps))
      .map(it => `${it.label}: ${it.apps}`)
      .join('; '),
  ).toBe(text);
});

it('sorts a node that stops an app after those that stop none', () => {
  const nodes = [{ a: DOWN }, { b: UNKNOWN }, { z: REDUCED }].map(it =>
    node(it as Record<string, ForecastImpact>),
  );
  expect(sortByRisk(nodes, false).map(it => it.name)).toEqual(['z', 'b', 'a']);
});

it('does not rank a node that is down as the safest', () => {
  const nodes = [
    { ...node({}), name: 'dead', condition: 'NotReady' as const },
    node({ a: REDUCED }),
  ];
  expect(sortByRisk(nodes, false).map(it => it.name)).toEqual(['a', 'dead']);
});

it('marks the replica that causes the harm, and lists it before a leader', () => {
  expect(
    sortReplicas(
      node({ a: REDUCED, b: DOWN, z: REDUCED, m: { harm: 'data-lost' } }),
    ).map(it => [it.app, it.cause]),
  ).toEqual([
    ['m', 'data-lost'],
    ['b', 'down'],
    ['z', undefined],
    ['a', undefined],
  ]);
});

it('words each harm as the API documents it', () => {
  const t = (key: string) =>
    key.split('.').reduce((it, part) => it[part], { whatIf: whatIfMessages });
  for (const [harm, label] of Object.entries(FORECAST_HARMS))
    expect(labelAppearance(harm as ForecastHarm, t as Translate).word).toBe(
      label,
    );
});
