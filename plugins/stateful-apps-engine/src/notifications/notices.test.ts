import { loadFixture } from '../__fixtures__';
import {
  LEADERLESS,
  MemberCase,
  memberInputs,
} from '../__fixtures__/memberInputs';
import {
  AppView,
  FailureMode,
  HealthState,
  ResourceFreshness,
} from '../common';
import { withOperation } from '../operations/status/withOperation';
import { assessApp, assessWithClock } from '../status/assessApp';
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
      sentence: 'The status.',
      next: { sentence: 'The next step.' },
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
  it('sends the status and the next step after the delay', () => {
    expect(next({ since: ago(20_000) })).toEqual({ againMs: 40_000 });
    const { ref } = view('needs-person');
    expect(next({})).toEqual({
      notice: {
        told: 'needs-person QuorumLost',
        title: `${ref.namespace}/${ref.name} on ${ref.cluster} requires action`,
        description: 'The status. The next step.',
        severity: 'high',
      },
    });
  });

  it('notifies once, and again only for a different reason', () => {
    const told = 'needs-person QuorumLost';
    expect(next({ told })).toEqual({});
    const worse = { told, view: view('needs-person', 'AllLost') };
    expect(next({ ...worse, reasonSince: ago(0) })).toEqual({
      againMs: MINUTE,
    });
    expect(next(worse).notice?.told).toBe('needs-person AllLost');
    // The notified state was more severe.
    expect(next({ told, view: view('unknown'), since: ago(1e9) })).toEqual({});
  });

  it('reports the recovery if the problem was notified', () => {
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

  it("follows up after an earlier release's notification about failing writes", () => {
    const told = 'healing QuorumAway';
    expect(next({ told, view: view('healing', 'QuorumAway') })).toEqual({});
    expect(next({ told, view: view('healing', 'Healing') })).toEqual({});
    expect(next({ told }).notice?.told).toBe('needs-person QuorumLost');
    const { notice } = next({ told, view: view('healthy', 'Healthy') });
    expect(notice?.title).toMatch(/is healthy again$/);
  });

  it('applies the delay again if only the state has changed', () => {
    const stuck = {
      told: 'healing QuorumAway',
      view: view('needs-person', 'QuorumAway'),
      reasonSince: ago(10 * MINUTE),
    };
    expect(next({ ...stuck, since: ago(0) })).toEqual({ againMs: MINUTE });
    expect(next(stuck).notice?.told).toBe('needs-person QuorumAway');
  });

  it('does not notify about automatic recovery, however long it takes', () => {
    const healing = {
      view: view('healing', 'QuorumAway'),
      since: ago(1e9),
      reasonSince: ago(1e9),
    };
    expect(next(healing)).toEqual({});
    expect(next({ ...healing, told: 'needs-person QuorumLost' })).toEqual({});
  });

  it.each<[string, Partial<NoticeCase>, boolean]>([
    ['that lasts', {}, true],
    ['that is younger', { since: ago(4 * MINUTE) }, false],
    ['since the backend started', { wasKnown: false }, false],
    [
      'because the cluster is unreachable',
      { view: view('unknown', 'Unreadable', [stale]) },
      false,
    ],
    [
      'while a resource is forbidden',
      {
        view: view('unknown', 'QuorumUnknown', [
          { ...stale, resource: 'nodes', state: 'forbidden' },
        ]),
      },
      true,
    ],
  ])('for an unknown status %s', (_, changes, isTold) => {
    const since = ago(5 * MINUTE);
    const { notice } = next({ view: view('unknown'), since, ...changes });
    expect(notice !== undefined).toBe(isTold);
  });
});

describe('an app with a member health provider', () => {
  const alarm = { severity: 'critical', message: 'It is full.' } as const;

  it.each<[string, MemberCase[], string]>([
    ['quorum loss', ['down', 'down', LEADERLESS], 'Down: consul-persistent-0'],
    ['an alarm', [{ problems: [alarm] }], 'It is full.'],
  ])('notifies its owners of %s', (_, cases, text) => {
    const since = ago(5 * MINUTE);
    const inputs = memberInputs(cases);
    inputs.outageClock = {
      downtime: { since: Date.parse(inputs.now) - 3 * MINUTE },
    };
    inputs.incarnations = {
      0: { podUid: 'gone', claimUids: {}, hadLeader: true },
    };
    const { notice } = next({
      view: withOperation(assessWithClock(inputs, 1), {}),
      since,
      reasonSince: since,
    });
    expect(notice?.description).toContain(text);
  });
});
