import { loadFixture } from '../../__fixtures__';
import { AppView, ConsulProbe, OutageClock } from '../../common';
import { assessWithClock } from '../assessApp';

/** `-` no leader, `L` a leader that commits, `S` a leader that does not. */
type Moment = '-' | 'L' | 'S';

/** The reasons of a healthy cluster that goes through one moment every five seconds. */
function reasonsOf(moments: string): string[] {
  let previous: AppView | undefined;
  let outageClock: OutageClock | undefined;
  let elections = 0;
  return [...moments].map((moment, step) => {
    const inputs = loadFixture('consul-persistent-healthy');
    const start = Date.parse(inputs.now) + 600_000;
    const now = new Date(start + step * 5_000).toISOString();
    if (moment === '-') elections += 1;
    for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
      probe.at = now;
      observe(probe, moment as Moment, elections);
    }
    const next = { ...inputs, now, previous, outageClock };
    ({ view: previous, outageClock } = assessWithClock(next, 1));
    return previous.verdict.reason;
  });
}

function observe(probe: ConsulProbe, moment: Moment, elections: number) {
  const raft = probe.raft!;
  raft.term! += elections;
  raft.lastLogTerm = raft.term;
  raft.commitIndex = raft.lastLogIndex! - (moment === 'S' ? 1 : 0);
  if (moment !== '-') return;
  probe.leader = '';
  raft.state = 'Candidate';
  raft.lastContactMs = 1_000;
}

describe('the outage clock', () => {
  it('runs through short-lived leaders, and the status stays', () => {
    const reasons = reasonsOf('--LL'.repeat(10));
    const first = reasons.indexOf('WritesFailing');
    expect(first * 5).toBeGreaterThan(60);
    expect(first * 5).toBeLessThanOrEqual(80);
    expect(new Set(reasons.slice(first))).toEqual(new Set(['WritesFailing']));
  });

  it('is reset by a leader that commits for 20 seconds', () => {
    expect(reasonsOf(`${'--LL'.repeat(5)}LLL--`).slice(-4)).toEqual([
      'WritesFailing',
      'Healthy',
      'Electing',
      'Electing',
    ]);
  });

  it('runs under a leader that commits nothing', () => {
    expect(reasonsOf('S'.repeat(15)).at(-1)).toBe('WritesFailing');
  });

  it('does not add up separate elections', () => {
    expect(new Set(reasonsOf('---LLLLL'.repeat(8)))).toEqual(
      new Set(['Electing', 'Healthy']),
    );
  });

  it('does not prolong a single long election', () => {
    expect(reasonsOf(`${'-'.repeat(15)}L`).slice(-2)).toEqual([
      'NoLeader',
      'Healthy',
    ]);
  });
});
