import { loadFixture } from './__fixtures__';
import { assessApp } from './assess/assessApp';
import { AppView, FailureMode, HealthState, ResourceFreshness } from './model';
import { nextNotice, NoticeCase } from './notices';

const MINUTE = 60_000;
const NOW = Date.parse('2026-12-17T10:00:00Z');

function ago(ms: number): string {
  return new Date(NOW - ms).toISOString();
}

function view(
  state: HealthState,
  reason: FailureMode = 'QuorumLost',
  notLive: ResourceFreshness[] = [],
): AppView {
  const healthy = assessApp(loadFixture('consul-no-volume'), 1);
  return {
    ...healthy,
    notLive,
    verdict: {
      state,
      reason,
      sentence: 'How it is.',
      next: { sentence: 'What to do.' },
      evidence: [],
    },
  };
}

function next(changes: Partial<NoticeCase>) {
  const standing = ago(MINUTE);
  return nextNotice({
    view: view('needs-person'),
    now: new Date(NOW).toISOString(),
    since: standing,
    reasonSince: standing,
    wasKnown: true,
    delayMs: MINUTE,
    ...changes,
  });
}

const stale: ResourceFreshness = {
  resource: 'pods',
  state: 'stale',
  since: ago(10 * MINUTE),
};

describe('nextNotice', () => {
  it('tells how it is and what to do once that has stood for a while', () => {
    expect(next({ since: ago(20_000) })).toEqual({ againMs: 40_000 });
    const { ref } = view('needs-person');
    expect(next({})).toEqual({
      notice: {
        told: 'needs-person QuorumLost',
        title: `${ref.namespace}/${ref.name} on ${ref.cluster} needs a person`,
        description: 'How it is. What to do.',
        severity: 'high',
      },
    });
  });

  it('tells once, and again only when it is another matter by then', () => {
    const told = 'needs-person QuorumLost';
    expect(next({ told })).toEqual({});
    const worse = { told, view: view('needs-person', 'AllLost') };
    expect(next({ ...worse, reasonSince: ago(0) })).toEqual({
      againMs: MINUTE,
    });
    expect(next(worse).notice?.told).toBe('needs-person AllLost');
    // It was graver before.
    expect(next({ told, view: view('unknown'), since: ago(1e9) })).toEqual({});
  });

  it('tells that it is over, when somebody was told that it had begun', () => {
    const healthy = { view: view('healthy', 'Healthy') };
    expect(next(healthy)).toEqual({});
    const told = 'needs-person QuorumLost';
    expect(next({ ...healthy, told, since: ago(0) })).toEqual({
      againMs: MINUTE,
    });
    const { notice } = next({ ...healthy, told });
    expect(notice).toMatchObject({ severity: 'low' });
    expect(notice?.title).toMatch(/is healthy again$/);
    expect(notice?.told).toBeUndefined();
  });

  it('tells that writes are still refused when the quorum should be back', () => {
    const away = view('healing', 'QuorumAway');
    const backIn = (ms: number): AppView => ({
      ...away,
      verdict: {
        ...away.verdict,
        next: { sentence: 'Its container starts.', by: ago(-ms) },
      },
    });
    // A drain or a roll-out may take as long.
    expect(next({ view: backIn(0) })).toEqual({ againMs: 2 * MINUTE });
    let reasonSince = ago(3 * MINUTE);
    expect(next({ view: backIn(30_000), reasonSince })).toEqual({
      againMs: 30_000,
    });
    expect(next({ view: backIn(0), reasonSince }).notice).toMatchObject({
      told: 'healing QuorumAway',
      title: expect.stringMatching(/ still refuses writes$/),
      description: 'How it is. Its container starts.',
      severity: 'high',
    });
    // Nobody can tell when, or it is put off again and again.
    expect(next({ view: away })).toEqual({ againMs: 4 * MINUTE });
    reasonSince = ago(5 * MINUTE);
    expect(next({ view: away, reasonSince }).notice).toBeDefined();
    expect(next({ view: backIn(30_000), reasonSince }).notice).toBeDefined();
  });

  it('tells how it goes on with writes that were refused for long', () => {
    const told = 'healing QuorumAway';
    expect(next({ told, view: view('healing', 'QuorumAway') })).toEqual({});
    expect(next({ told, view: view('healing', 'Healing') })).toEqual({});
    expect(next({ told }).notice?.told).toBe('needs-person QuorumLost');
    const { notice } = next({ told, view: view('healthy', 'Healthy') });
    expect(notice?.title).toMatch(/is healthy again$/);
  });

  it('waits as long when only the state is another than what was told', () => {
    const stuck = {
      told: 'healing QuorumAway',
      view: view('needs-person', 'QuorumAway'),
      reasonSince: ago(10 * MINUTE),
    };
    expect(next({ ...stuck, since: ago(0) })).toEqual({ againMs: MINUTE });
    expect(next(stuck).notice?.told).toBe('needs-person QuorumAway');
  });

  it('tells nobody of what else heals, however long it takes', () => {
    const healing = { view: view('healing'), since: ago(1e9) };
    expect(next(healing)).toEqual({});
    expect(next({ ...healing, told: 'needs-person QuorumLost' })).toEqual({});
  });

  it.each<[string, Partial<NoticeCase>, boolean]>([
    ['that lasts', {}, true],
    ['that is younger', { since: ago(4 * MINUTE) }, false],
    ['since the backend started', { wasKnown: false }, false],
    [
      'as the cluster is out of sight',
      { view: view('unknown', 'Unreadable', [stale]) },
      false,
    ],
    [
      'while something may never be read',
      {
        view: view('unknown', 'QuorumUnknown', [
          { ...stale, resource: 'nodes', state: 'forbidden' },
        ]),
      },
      true,
    ],
  ])('of what is unknown %s', (_, changes, isTold) => {
    const since = ago(5 * MINUTE);
    const { notice } = next({ view: view('unknown'), since, ...changes });
    expect(notice !== undefined).toBe(isTold);
  });
});
