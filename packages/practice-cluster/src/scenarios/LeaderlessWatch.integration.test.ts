import { LeaderlessWatch } from './LeaderlessWatch';
import { Look, ServerLook } from './Look';
import { ROLES } from './Scenario';

/** `leaders` lists the leader that each responding server reports. */
function look(at: number, leaders: string[], state: string): Look {
  return {
    at,
    pods: new Map(),
    servers: new Map(
      leaders.map((leader, n) => [ROLES[n], { leader } as ServerLook]),
    ),
    view: { verdict: { state, reason: 'Any', evidence: [] } },
  };
}

function longestOf(...looks: Look[]): number | undefined {
  const watch = new LeaderlessWatch();
  for (const each of looks) watch.note(each);
  return watch.longest;
}

describe('an app whose servers know no leader', () => {
  it('is called healthy from the first to the last look that finds it so', () => {
    expect(
      longestOf(
        look(1_000, ['a', 'a'], 'healthy'),
        look(2_000, ['', ''], 'healthy'),
        look(3_000, [], 'healthy'),
        look(4_500, [''], 'healthy'),
        look(5_000, ['', ''], 'unknown'),
      ),
    ).toBe(2.5);
  });

  it('is told at once where it is not called healthy any more', () => {
    expect(
      longestOf(
        look(1_000, ['a', 'a'], 'healthy'),
        look(2_000, ['', ''], 'unknown'),
      ),
    ).toBe(0);
  });

  it('begins anew with each leader', () => {
    expect(
      longestOf(
        look(1_000, ['', ''], 'healing'),
        look(2_000, ['a', ''], 'healthy'),
        look(9_000, ['', ''], 'healthy'),
      ),
    ).toBe(0);
  });

  it('is none where one of them always knows one', () => {
    expect(longestOf(look(1_000, ['a', ''], 'healthy'))).toBeUndefined();
  });
});
