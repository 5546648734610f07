import {
  LEADERLESS,
  MemberCase,
  memberInputs,
} from '../../__fixtures__/memberInputs';
import { AppInputs, AppView, summarizeApp } from '../../common';
import { assessApp } from '../assessApp';

const assess = (...args: Parameters<typeof memberInputs>) =>
  assessApp(memberInputs(...args), 1);

function after(seconds: number, inputs: AppInputs): AppView {
  const now = new Date(Date.parse(inputs.now) + seconds * 1000).toISOString();
  return assessApp({ ...inputs, now, previous: assessApp(inputs, 1) }, 2);
}

const listing = (...ids: string[]) => ({ members: ids.map(id => ({ id })) });

describe('an app with a member health provider', () => {
  it('shows data only for a member that has applied a log entry', () => {
    const { identities } = assess([{ applied: 0 }]);
    expect(identities.map(it => it.data)).toEqual([
      undefined,
      'present',
      'present',
    ]);
  });

  it('shows roles, lag and failure tolerance', () => {
    const view = assess([{ applied: 490 }]);
    expect(view.verdict.sentence).toBe(
      'Healthy. Can tolerate 1 more server failure.',
    );
    expect(view.identities.map(({ health }) => health)).toMatchObject([
      { id: 'm0', role: 'follower', lag: 10 },
      { id: 'm1', role: 'leader' },
      { id: 'm2', role: 'follower', lag: 0 },
    ]);
    expect(summarizeApp(view)).toMatchObject({
      kind: 'other',
      provider: 'ledger',
      canLose: 1,
    });
  });

  const OTHER_CLUSTER = { role: 'leader', ...listing('m0') } as const;

  it.each<[string, MemberCase[], string, number | undefined]>([
    ['one down', ['down'], 'Healing', 0],
    ['one silent', ['silent'], 'MemberUnknown', 0],
    ['one behind', [{ applied: 399 }], 'Healing', 0],
    ['one failing its check', [{ serving: false }], 'Healing', 0],
    ['one with an unknown check', [{ serving: undefined }], 'MemberUnknown', 1],
    ['one learner', [{ role: 'learner' }], 'Healthy', 0],
    ['two down', ['down', 'down', LEADERLESS], 'QuorumAway', 0],
    ['all down', ['down', 'down', 'down'], 'QuorumAway', 0],
    ['no leader', [LEADERLESS, LEADERLESS, LEADERLESS], 'Electing', 1],
    ['a silent leader', [{}, 'silent'], 'MemberUnknown', undefined],
    ['two silent', ['silent', {}, 'silent'], 'MemberUnknown', undefined],
    ['all silent', ['silent', 'silent', 'silent'], 'MemberUnknown', undefined],
    [
      'two silent and no leader',
      ['silent', 'silent', LEADERLESS],
      'MemberUnknown',
      undefined,
    ],
    ['an old leader', [{ role: 'leader' }], 'QuorumUnknown', undefined],
    ['two clusters', [OTHER_CLUSTER], 'TwoLeaders', undefined],
    ['one ID twice', [{ id: 'm2' }], 'QuorumUnknown', undefined],
  ])('with %s', (_, cases, reason, canLose) => {
    const { verdict, quorum } = assess(cases);
    expect([verdict.reason, quorum?.canLose]).toEqual([reason, canLose]);
  });

  it.each<[MemberCase[], string]>([
    [[LEADERLESS, LEADERLESS, LEADERLESS], 'NoLeader'],
    [[LEADERLESS], 'MemberFailed'],
    [[{ serving: false }], 'MemberFailed'],
  ])('requires action if %j lasts', (cases, reason) => {
    const { verdict } = after(61, memberInputs(cases));
    expect(verdict).toMatchObject({ state: 'needs-person', reason });
  });

  it('asks to promote a learner whose pod stays unready', () => {
    const inputs = memberInputs([{ role: 'learner' }]);
    const pod = inputs.pods.find(({ ordinal }) => ordinal === 0)!;
    pod.conditions.find(({ type }) => type === 'Ready')!.status = 'False';
    expect(after(61, inputs).verdict).toMatchObject({
      reason: 'MemberFailed',
      next: { sentence: expect.stringContaining('Promote it') },
    });
  });

  it('is unknown once its reports are old', () => {
    const { verdict, quorum } = after(151, memberInputs());
    expect([verdict.state, quorum?.canLose]).toEqual(['unknown', undefined]);
  });

  it('requires action on a critical problem, and shows a warning', () => {
    const problem = { message: 'It is full.', fix: 'Free space.' };
    const critical = assess([
      { problems: [{ ...problem, severity: 'critical' }] },
    ]);
    expect(critical.verdict).toMatchObject({
      state: 'needs-person',
      reason: 'MemberFailed',
      next: { sentence: 'Free space.' },
    });
    const warned = assess([
      { problems: [{ ...problem, severity: 'warning' }] },
    ]);
    expect(summarizeApp(warned)).toMatchObject({
      state: 'healthy',
      sentence: expect.stringContaining(
        'Warning for consul-persistent-0: It is full.',
      ),
    });
  });

  it('does not count the writes between two queries as lag', () => {
    const inputs = memberInputs([{}, { committed: 9000, applied: 9000 }]);
    const leader = [...inputs.reports!.values()].find(
      ({ report }) => report?.role === 'leader',
    )!;
    leader.earlier = { at: inputs.now, committed: 505 };
    inputs.now = new Date(Date.parse(inputs.now) + 10_000).toISOString();
    leader.at = inputs.now;
    const { identities, verdict } = assessApp(inputs, 1);
    expect([identities[0].health?.lag, verdict.state]).toEqual([5, 'healthy']);
  });

  it('names the cause and the fix if the members cannot be queried', () => {
    const access = {
      accessProblem: 'It has mTLS.',
      accessHint: 'Open a port.',
    };
    const inputs = { ...memberInputs([], access), reports: new Map() };
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      reason: 'AccessPrevented',
      sentence: expect.stringContaining('It has mTLS.'),
      next: { sentence: 'Open a port.' },
    });
  });
});

describe('members without a replica', () => {
  const withFourth = (connected: boolean) => ({
    members: [...listing('m0', 'm1', 'm2').members, { id: 'm3', connected }],
  });

  it('count as unavailable voters', () => {
    const { verdict, quorum } = assess([], {}, withFourth(false));
    expect(quorum).toMatchObject({ voters: 4, canLose: 0 });
    expect(verdict.reason).toBe('GhostPeer');
    expect(verdict.next?.sentence).toContain('ctl remove m3');
  });

  it('are not proposed for removal while they are connected', () => {
    const { verdict } = assess([], {}, withFourth(true));
    expect(verdict.reason).toBe('QuorumUnknown');
  });

  it('are brought back by scaling up, if the majority was scaled away', () => {
    const inputs = memberInputs([LEADERLESS, 'down', 'down']);
    inputs.statefulSet.replicas = 1;
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumAway',
      next: { command: expect.stringContaining('--replicas=3') },
    });
  });
});

describe('without a complete member list', () => {
  it('one member per replica is assumed, and stated', () => {
    const { quorum } = assess(['down'], {}, { membersComplete: false });
    expect(quorum).toMatchObject({ voters: 3, canLose: 0 });
    expect(quorum?.sentence).toContain('assumes one member per replica');
  });

  it('a further peer does not hide an outage', () => {
    const peers = { membersComplete: false, ...listing('m1', 'm2', 'm9') };
    expect(assess([LEADERLESS, 'down', 'down'], {}, peers).verdict.reason).toBe(
      'QuorumAway',
    );
    expect(
      assess([LEADERLESS, 'silent', 'down'], {}, peers).quorum?.canLose,
    ).toBeUndefined();
  });

  it.each([
    [['m8'], 0],
    [['m8', 'm9'], undefined],
  ])(
    'with two down and the connected peers %j, the tolerance is %s',
    (ids, canLose) => {
      const members = [
        ...listing('m1', 'm2').members,
        ...ids.map(id => ({ id, connected: true })),
      ];
      const { quorum } = assess(
        [LEADERLESS, 'down', 'down'],
        {},
        { membersComplete: false, members },
      );
      expect(quorum?.canLose).toBe(canLose);
    },
  );

  it('a further peer makes the tolerance unknown', () => {
    const peers = { membersComplete: false, ...listing('m1', 'm9') };
    const { verdict, quorum } = assess([], {}, peers);
    expect(verdict.reason).toBe('QuorumUnknown');
    expect(quorum?.canLose).toBeUndefined();
  });
});

describe.each([true, false])(
  'electing members without an ID, with a member list: %s',
  membersComplete => {
    const ELECTING: MemberCase = {
      id: undefined,
      role: 'electing',
      hasLeader: false,
    };

    it.each<[MemberCase[], string, number]>([
      [[ELECTING], 'Healing', 2],
      [[ELECTING, ELECTING, ELECTING], 'Electing', 3],
      [[ELECTING, 'down', 'down'], 'QuorumAway', 1],
    ])('%j is %s', (cases, reason, aliveVoters) => {
      expect(assess(cases, {}, { membersComplete })).toMatchObject({
        verdict: { reason },
        quorum: { voters: 3, aliveVoters },
      });
    });
  },
);

it('counts a follower without an ID neither as a voter nor as an outsider', () => {
  const { verdict, quorum } = assess([{ id: undefined }]);
  expect(quorum?.canLose).toBe(0);
  expect(verdict.sentence).not.toContain('outside');
});

it.each([
  [{ epoch: 1, applied: 9000 }, 0, undefined, 'healthy'],
  [{ epoch: 1, applied: 9000 }, 500, 500, 'healing'],
  [{ epoch: 2, applied: 490 }, 500, 10, 'healthy'],
  [{ epoch: 3, applied: 0 }, 500, undefined, 'unknown'],
])(
  'a member at %j, with the leader at entry %i of epoch 2, lags by %s',
  (member, committed, lag, state) => {
    const { identities, verdict } = assess(
      [member],
      {},
      { epoch: 2, committed },
    );
    expect([identities[0].health?.lag, verdict.state]).toEqual([lag, state]);
  },
);
