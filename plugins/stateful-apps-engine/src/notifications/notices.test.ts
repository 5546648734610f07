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
import { certificateAlert, lossAlert, statusAlert } from './notices';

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

const find = ({ told = undefined, ...changes }: any) =>
  statusAlert(
    { view: view('needs-person'), wasKnown: true, delayMs: MINUTE, ...changes },
    told,
  );

const stale: ResourceFreshness = {
  resource: 'pods',
  state: 'stale',
  since: ago(10 * MINUTE),
};

describe('statusAlert', () => {
  it('has the status and the next step, and the delay', () => {
    const { ref } = view('needs-person');
    expect(find({})).toEqual({
      told: 'needs-person QuorumLost',
      phase: 'needs-person',
      delayMs: MINUTE,
      notice: {
        title: `${ref.namespace}/${ref.name} on ${ref.cluster} requires action`,
        description: 'The status. The next step.',
        severity: 'high',
      },
    });
  });

  it('changes only for a different reason, which restarts the delay', () => {
    const told = 'needs-person QuorumLost';
    expect(find({ told })?.told).toBe(told);
    expect(find({ told, view: view('needs-person', 'AllLost') })).toMatchObject(
      {
        told: 'needs-person AllLost',
        phase: 'needs-person AllLost',
      },
    );
    // The notified state was more severe.
    expect(find({ told, view: view('unknown') })).toBeUndefined();
  });

  it('reports the recovery if the problem was notified', () => {
    const healthy = { view: view('healthy', 'Healthy') };
    expect(find(healthy)).toBeUndefined();
    expect(find({ ...healthy, told: 'needs-person QuorumLost' })).toEqual({
      delayMs: MINUTE,
      notice: expect.objectContaining({
        severity: 'low',
        title: expect.stringMatching(/is healthy again$/),
      }),
    });
  });

  it("follows up after an earlier release's notification about failing writes", () => {
    const told = 'healing QuorumAway';
    expect(find({ told, view: view('healing', 'QuorumAway') })).toBeUndefined();
    expect(find({ told })?.told).toBe('needs-person QuorumLost');
    expect(
      find({ told, view: view('needs-person', 'QuorumAway') }),
    ).toMatchObject({
      told: 'needs-person QuorumAway',
      delayMs: MINUTE,
    });
    const { notice } = find({ told, view: view('healthy', 'Healthy') })!;
    expect(notice?.title).toMatch(/is healthy again$/);
  });

  it('does not notify about automatic recovery', () => {
    const healing = { view: view('healing', 'QuorumAway') };
    expect(find(healing)).toBeUndefined();
    expect(
      find({ ...healing, told: 'needs-person QuorumLost' }),
    ).toBeUndefined();
  });

  it.each<[string, object, number | undefined]>([
    ['that lasts', {}, 5 * MINUTE],
    ['since the backend started', { wasKnown: false }, undefined],
    [
      'because the cluster is unreachable',
      { view: view('unknown', 'Unreadable', [stale]) },
      undefined,
    ],
    [
      'while a resource is forbidden',
      {
        view: view('unknown', 'QuorumUnknown', [
          { ...stale, resource: 'nodes', state: 'forbidden' },
        ]),
      },
      5 * MINUTE,
    ],
  ])('for an unknown status %s', (_, changes, delayMs) => {
    expect(find({ view: view('unknown'), ...changes })?.delayMs).toBe(delayMs);
  });
});

it('announces each later loss that a replica may cover, and its end', () => {
  const healthy = view('healthy', 'Healthy');
  const at = (loss?: string, told?: string) =>
    lossAlert(
      {
        view: { ...healthy, loss: loss && { at: loss, warning: 'Lost.' } },
      } as any,
      told,
    );
  expect(at('2027')?.told).toBe('2027');
  expect(at('2028', '2027')?.told).toBe('2028');
  expect(at('2026', '2027')?.told).toBe('2027');
  expect(at(undefined, '2027')?.notice?.title).toMatch(/no longer reported$/);
  expect(at()).toBeUndefined();
});

it('announces a certificate in its last 30 days, and its renewal', () => {
  const at = (days: number, told?: string) =>
    certificateAlert(
      {
        view: {
          ...view('healthy'),
          certificateExpiresAt: ago(-days * 1440 * MINUTE),
        },
        now: ago(0),
      } as any,
      told,
    )?.notice?.title;
  expect([at(31), at(-1), at(-1, 'told')]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(at(29)).toMatch(/expires at 2027-01-15T[\d:.]+Z$/);
  expect(at(365, 'told')).toMatch(/is renewed$/);
});

it("ends a certificate's alert once healthy servers have none", () => {
  const titleAt = (state: HealthState) =>
    certificateAlert({ view: view(state), now: ago(0) } as any, 'told')?.notice
      ?.title;
  expect(titleAt('unknown')).toBeUndefined();
  expect(titleAt('healthy')).toMatch(/no longer reported$/);
});

describe('an app with a member health provider', () => {
  const alarm = { severity: 'critical', message: 'It is full.' } as const;

  it.each<[string, MemberCase[], string]>([
    ['quorum loss', ['down', 'down', LEADERLESS], 'Down: consul-persistent-0'],
    ['an alarm', [{ problems: [alarm] }], 'It is full.'],
  ])('notifies its owners of %s', (_, cases, text) => {
    const inputs = memberInputs(cases);
    inputs.outageClock = {
      downtime: { since: Date.parse(inputs.now) - 3 * MINUTE },
    };
    inputs.incarnations = {
      0: { podUid: 'gone', claimUids: {}, hadLeader: true },
    };
    const { notice } = find({
      view: withOperation(assessWithClock(inputs, 1), {}),
    })!;
    expect(notice?.description).toContain(text);
  });
});
