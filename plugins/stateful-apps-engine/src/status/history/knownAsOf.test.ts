import { ResourceFreshness, ResourceName } from '../../common';
import { knownAsOf } from './knownAsOf';

const at = (seconds: number) =>
  new Date(Date.UTC(2026, 10, 22, 10) + seconds * 1_000).toISOString();

function freshness(
  resource: ResourceName,
  state: ResourceFreshness['state'],
  since = 0,
): ResourceFreshness {
  return { resource, state, since: at(since) };
}

const LIVE = [freshness('statefulsets', 'live'), freshness('pods', 'live')];

describe('knownAsOf', () => {
  it('is now while the API server answers, however quiet the watches are', () => {
    expect(knownAsOf(LIVE, at(1_000), at(980))).toBe(at(1_000));
    expect(knownAsOf(LIVE, at(1_000))).toBe(at(1_000));
  });

  it('is the last response once the API server is overdue', () => {
    expect(knownAsOf(LIVE, at(1_000), at(979))).toBe(at(979));
  });

  it('is the opening of the watch where that came after the last answer', () => {
    const opened = LIVE.map(item => ({ ...item, since: at(970) }));
    expect(knownAsOf(opened, at(1_000), at(900))).toBe(at(970));
  });

  it('is that of the watch that was lost first', () => {
    const both = [
      freshness('statefulsets', 'stale', 990),
      freshness('pods', 'stale', 950),
    ];
    expect(knownAsOf(both, at(1_000), at(1_000))).toBe(at(950));
    const one = [LIVE[0], freshness('pods', 'stale', 970)];
    expect(knownAsOf(one, at(1_000), at(960))).toBe(at(960));
  });

  it('ignores resources that are not essential or were never read', () => {
    const others = [
      freshness('events', 'stale'),
      freshness('pods', 'loading'),
      freshness('statefulsets', 'forbidden'),
    ];
    expect(knownAsOf(others, at(1_000), at(10))).toBe(at(1_000));
  });
});
