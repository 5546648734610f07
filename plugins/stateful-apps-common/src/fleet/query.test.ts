import { AppSummary } from '../model';
import { compareApps, hasNoRecentBackup, isDataAtRisk } from './query';

const NOW = Date.parse('2026-03-02T12:00:00Z');
const hoursAgo = (hours: number) =>
  new Date(NOW - hours * 3_600_000).toISOString();

function row(name: string, more: Partial<AppSummary> = {}): AppSummary {
  return {
    id: `prod/shop/${name}`,
    kind: 'consul',
    state: 'healthy',
    storage: 'survives-pod',
    identities: 'hhh',
    ...more,
  };
}

describe('isDataAtRisk', () => {
  it.each([
    ['dies-with-container', true],
    ['dies-with-pod', true],
    ['dies-with-node', true],
    ['unknown', true],
    ['survives-pod', false],
    ['not-data', false],
  ] as const)('%s: %s', (storage, expected) => {
    expect(isDataAtRisk(row('a', { storage }))).toBe(expected);
  });
});

describe('hasNoRecentBackup', () => {
  it.each<[Partial<AppSummary>, boolean]>([
    [{ backup: { state: 'ok', lastAt: hoursAgo(24.5) } }, false],
    [{ backup: { state: 'ok', lastAt: hoursAgo(26) } }, true],
    [{ backup: { state: 'failed', lastAt: hoursAgo(1) } }, true],
    [{ backup: { state: 'overdue', lastAt: hoursAgo(1) } }, true],
    [{ backup: { state: 'none' } }, true],
    [{}, true],
    [{ kind: 'other' }, true],
    [{ kind: 'other', storage: 'unknown' }, true],
    [{ kind: 'web', storage: 'not-data' }, false],
  ])('%j: %s', (more, expected) => {
    expect(hasNoRecentBackup(row('a', more), NOW)).toBe(expected);
  });
});

describe('compareApps', () => {
  const rows = [
    row('c', {
      identities: '10h',
      canLose: 0,
      storage: 'unknown',
      backup: { state: 'ok', lastAt: hoursAgo(9) },
      changedAt: hoursAgo(1),
    }),
    row('b', { state: 'needs-person', kind: 'web', changedAt: hoursAgo(2) }),
    row('a', {
      identities: 'hh',
      canLose: 1,
      storage: 'dies-with-pod',
      backup: { state: 'ok', lastAt: hoursAgo(1) },
    }),
  ];

  it.each([
    [undefined, undefined, 'bac'],
    ['state', 'desc', 'acb'],
    ['name', 'desc', 'cba'],
    ['cluster', 'desc', 'abc'],
    ['kind', 'asc', 'acb'],
    ['replicas', 'asc', 'cab'],
    ['canLose', 'asc', 'bca'],
    ['storage', 'asc', 'acb'],
    ['backup', 'asc', 'bca'],
    ['changed', 'asc', 'cba'],
  ] as const)('sorts by %s, %s', (sort, order, expected) => {
    const sorted = [...rows].sort(compareApps(sort, order));
    expect(sorted.map(({ id }) => id.at(-1)).join('')).toBe(expected);
  });
});
