import { loadFixture } from '../../__fixtures__';
import { readRecording } from '../../__testUtils__/readRecording';
import { LABEL_HELD } from '../../common';
import { advise } from '../../recommendations/advise';
import { assessWithClock } from '../../status/assessApp';
import { approvedRun } from '../__testUtils__/approvedRun';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { APPS, HAZARDS } from '../judge/__testUtils__/hazards';
import { planRepair } from '../plan/planRepair';
import { nextMove } from '../run/nextMove';
import { selectRuns } from './activity';
import { chooseNextStep } from './chooseNextStep';
import { withOperation } from './withOperation';

const status = (inputs, activity = {}) =>
  withOperation(assessWithClock(inputs, 1), activity);
const before = ({ now }, minutes) =>
  new Date(Date.parse(now) - minutes * 60_000).toISOString();

/** A run whose first step of this type has started. */
function runAt(inputs, request, type, at = inputs.now) {
  const plan = planRepair(inputs, request);
  const step = plan.steps.findIndex(it => it.action.type === type);
  const steps = plan.steps.map((_, index) => ({
    notes: [],
    ...(index <= step && { startedAt: at }),
    ...(index < step && { endedAt: at, outcome: 'done' }),
  }));
  return approvedRun(plan, {
    request,
    steps,
    approvedAt: at,
    setUid: inputs.statefulSet.uid,
  });
}

describe.each(['expand-claims', 'grow-claims'])('after the step %s', type => {
  it.each([
    [1, undefined],
    [5, 'expand-volumes'],
  ])(
    'a volume that is full %d minutes later suggests %s',
    (minutes, repair) => {
      const inputs = readRecording('volume-full');
      const steps = [{ action: { type, claims: [{ claim: 'data-store-1' }] } }];
      const latest = approvedRun(
        { steps, survivors: [] },
        {
          request: { repair: 'scale', replicas: 2 },
          state: 'done',
          endedAt: before(inputs, minutes),
          setUid: inputs.statefulSet.uid,
        },
      );
      const { reason, next } = status(inputs, { latest }).verdict;
      expect(reason).toBe('VolumeFull');
      expect(next.requests[0]?.repair).toBe(repair);
    },
  );
});

it("keeps a failed member's fix as the next step after an expansion", () => {
  const inputs = readRecording('volume-full');
  const { view } = assessWithClock(inputs, 1);
  const problem = {
    severity: 'critical',
    message: 'It cannot write.',
    fix: 'Restart it.',
  };
  view.identities[1].health = { role: 'follower', problems: [problem] };
  const action = { type: 'expand-claims', claims: [{ claim: 'data-store-1' }] };
  const latest = {
    state: 'done',
    endedAt: inputs.now,
    plan: { steps: [{ action }] },
  };
  expect(chooseNextStep({ view, inputs }, latest).sentence).toMatch(
    /^store-1: It cannot write. Restart it. The volumes were just expanded/,
  );
});

describe('during a restart', () => {
  const RESTART = { repair: 'restart-pod', ordinal: 1 };
  let app;
  let latest;

  beforeEach(() => {
    app = APPS['nginx on PVCs']();
    latest = runAt(app.inputs, RESTART, 'await');
    app.inputs.pods[1].deletionTimestamp = app.inputs.now;
  });

  it('names the step, and says who serves', () => {
    expect(status(app.inputs, { latest }).verdict).toMatchObject({
      state: 'healing',
      reason: 'OperationRunning',
      sentence: `Restarting a pod, step 2 of 2. Clients are served by 1 of 2 replicas. Waiting for web-1 to stop. The grace period ended at ${app.inputs.now}.`,
    });
  });

  it.each([
    ['crash', 'CrashLoopBackOff'],
    ['deleteClaim', 'Changing'],
  ])('reports the %s of another replica', (hazard, reason) => {
    HAZARDS[hazard](app, 0);
    expect(status(app.inputs, { latest }).verdict).toMatchObject({
      reason,
      sentence: expect.stringMatching(/^web-0: .* step 2 of 2/),
    });
  });

  it('reports that no backend holds the run', () => {
    expect(
      status(app.inputs, { latest, isAbandoned: true }).verdict,
    ).toMatchObject({ state: 'needs-person', reason: 'OperationStalled' });
  });

  it('reports an overdue step', () => {
    latest.steps[0].endedAt = before(app.inputs, 11);
    expect(status(app.inputs, { latest }).verdict).toMatchObject({
      state: 'needs-person',
      sentence: expect.stringContaining('overdue'),
    });
  });

  it.each([
    ['obstacle', 0.1, 'OperationStalled'],
    ['obstacle', 0, 'OperationRunning'],
    ['retrying', 1, 'OperationRunning'],
  ])(
    'shows a note with the code %s, %d minutes old, as %s',
    (code, minutes, reason) => {
      const { notes } = latest.steps[1];
      notes.push({
        code,
        text: 'A rule denies it',
        at: before(app.inputs, minutes),
      });
      const { verdict } = status(app.inputs, { latest });
      expect(verdict.reason).toBe(reason);
      expect(verdict.sentence + verdict.next.sentence).toContain(
        'A rule denies it.',
      );
      notes.push({ text: 'Accepted.', at: app.inputs.now });
      expect(status(app.inputs, { latest }).verdict.next.sentence).toBe(
        'The operation continues automatically.',
      );
    },
  );

  it.each(['ready', 'rebound'])(
    'quotes the controller whose PVC is rejected, while waiting until %s',
    until => {
      const { inputs } = app;
      const message =
        'create Claim www-web-1 for Pod web-1 in StatefulSet web failed error: a rule denies it';
      inputs.pods.pop();
      inputs.events = [
        {
          name: 'event',
          reason: 'FailedCreate',
          message,
          involved: { kind: 'StatefulSet', name: 'web' },
        },
      ];
      latest.plan.steps[1].action.until = until;
      expect(status(inputs, { latest }).verdict).toMatchObject({
        reason: 'PodNotCreated',
        sentence: expect.stringContaining(message),
      });
      expect(nextMove(latest, inputs).why).toContain(message);
    },
  );

  it('ignores the run of an earlier app with this name', () => {
    expect(
      status(app.inputs, { latest: { ...latest, setUid: 'other' } }).operation,
    ).toBeUndefined();
  });
});

it('stays healthy during a snapshot, and advises no rescue during its restore', () => {
  const app = APPS['nginx on PVCs']();
  const inputs = withSnapshots(app.inputs);
  expect(
    status(inputs, {
      latest: runAt(
        inputs,
        { repair: 'snapshot-volumes', name: 'new' },
        'take-snapshots',
      ),
    }).verdict.reason,
  ).toBe('Healthy');
  const latest = runAt(
    inputs,
    { repair: 'restore-volumes', snapshot: 'first', ordinal: 0 },
    'swap-volumes',
  );
  inputs.claims.find(it => it.name.endsWith('-0')).deletionTimestamp = before(
    inputs,
    1,
  );
  expect(status(inputs).verdict.next.requests).toMatchObject([
    { repair: 'rescue-claim' },
  ]);
  const view = status(inputs, { latest });
  expect(view.verdict.reason).toBe('OperationRunning');
  expect(JSON.stringify(view)).not.toContain('rescue');
});

describe('a quorum repair without volumes', () => {
  const lost = quorumLostInputs();

  it('is the only advice, after the warning', () => {
    const { verdict, identities } = status(lost);
    expect(verdict.sentence).toMatch(
      /^Quorum lost\. Do not delete or restart consul-0/,
    );
    expect(verdict.sentence + verdict.next.sentence).not.toMatch(
      /peers\.json|index/,
    );
    expect(verdict.evidence.at(-1).value).toMatch(/index \d+/);
    expect(identities[0].sentence).toMatch(/^It has the only copy/);
    const move = advise(lost).items.find(it => it.reason === 'NoPersistence');
    expect(move.remedy).toMatch(/^Do not apply this yet/);
    expect(move.commands).toBeUndefined();
  });

  it.each([
    ['save-data', 'AllLost'],
    ['await', 'OperationRunning'],
    ['verify', 'AllLost'],
  ])('shows the loss of all servers at %s as %s', (type, reason) => {
    const inputs = loadFixture('consul-all-lost');
    const latest = {
      ...runAt(lost, { repair: 'quorum' }, type, before(inputs, 4)),
      setUid: inputs.statefulSet.uid,
    };
    expect(status(inputs, { latest }).verdict.reason).toBe(reason);
  });

  it.each([
    ['acl', 'await', 'OperationRunning'],
    ['acl', 'verify', 'AccessPrevented'],
    ['forbidden', 'await', 'AccessPrevented'],
  ])('shows the probe error %s at %s as %s', (kind, type, reason) => {
    const inputs = loadFixture('consul-acl');
    for (const { errors } of inputs.probes.values())
      for (const error of errors) error.kind = kind;
    inputs.statefulSet.app.consul.acl = true;
    const latest = {
      ...runAt(lost, { repair: 'quorum' }, type, before(inputs, 4)),
      setUid: inputs.statefulSet.uid,
    };
    expect(status(inputs, { latest }).verdict.reason).toBe(reason);
  });

  it('points to its saved data if it stops in the empty cluster', () => {
    const inputs = loadFixture('consul-all-lost');
    const run = {
      ...runAt(lost, { repair: 'quorum' }, 'await'),
      state: 'needs-person',
      endedAt: inputs.now,
      setUid: inputs.statefulSet.uid,
    };
    expect(status(inputs, selectRuns([run])).verdict.sentence).toContain(
      'Its saved files have the data.',
    );
  });

  it('has not ended while a Service of the app is blocked', () => {
    const inputs = loadFixture('consul-no-volume');
    const held = labels => ({
      ...inputs,
      services: [
        { name: 'clients', selector: { ...labels, [LABEL_HELD]: 'true' } },
      ],
    });
    expect(
      status(held(inputs.statefulSet.templateLabels)).verdict,
    ).toMatchObject({
      state: 'needs-person',
      next: { command: expect.stringContaining('patch service clients') },
    });
    expect(status(held({ app: 'other' })).verdict.reason).toBe('Healthy');
  });
});

it('estimates the time until a lost server votes again', () => {
  const inputs = loadFixture('consul-no-volume');
  inputs.pods.pop();
  const { since, by } = status(inputs).verdict.next;
  expect(Date.parse(by) - Date.parse(since)).toBeGreaterThan(80_000);
});

it('does not take the loss of an old pod for the effect of a scale-up', () => {
  const { inputs } = APPS['nginx on PVCs']();
  const latest = runAt(inputs, { repair: 'scale', replicas: 3 }, 'await');
  inputs.statefulSet.replicas = 3;
  expect(status(inputs, { latest }).verdict.reason).toBe('OperationRunning');
  inputs.pods.shift();
  expect(status(inputs, { latest }).verdict.sentence).toMatch(/^web-0: /);
});

it('keeps a half-written restore until one covers its keys', () => {
  const inputs = loadFixture('consul-no-volume');
  const restore = (prefix, state, outcome) => ({
    state,
    setUid: inputs.statefulSet.uid,
    endedAt: before(inputs, 1),
    request: { repair: 'restore', backup: 'b', prefix },
    plan: { steps: [{ action: { type: 'restore-keys' } }] },
    steps: [{ startedAt: before(inputs, 2), outcome, notes: [] }],
  });
  const after = prefix =>
    status(
      inputs,
      selectRuns([
        restore(prefix, 'done', 'done'),
        restore('a/', 'needs-person', 'failed'),
      ]),
    ).verdict.reason;
  expect(['b/', 'a/', undefined].map(after)).toEqual([
    'OperationUnfinished',
    'Healthy',
    'Healthy',
  ]);
});

it.each([
  [1, []],
  [5, ['expand-volumes']],
])(
  '%d minutes after an expansion, a full volume suggests %j',
  (minutes, repairs) => {
    const { inputs } = APPS['nginx on PVCs']();
    const [{ uid: podUid }] = inputs.pods;
    const [{ name: claim, actualBytes }] = inputs.claims;
    inputs.usage = [
      {
        podUid,
        volume: 'www',
        at: inputs.now,
        usedBytes: actualBytes,
        capacityBytes: actualBytes,
      },
    ];
    const action = { type: 'expand-claims', claims: [{ claim }] };
    const latest = approvedRun(
      { steps: [{ action }] },
      {
        state: 'done',
        setUid: inputs.statefulSet.uid,
        endedAt: before(inputs, minutes),
      },
    );
    const { reason, next } = status(inputs, { latest }).verdict;
    expect([reason, next.requests.map(it => it.repair)]).toEqual([
      'VolumeFull',
      repairs,
    ]);
  },
);

it('says that no cluster forms with fewer servers than bootstrap-expect', () => {
  const inputs = loadFixture('consul-all-lost');
  inputs.statefulSet.app.bootstrapExpect = 5;
  expect(status(inputs).verdict.next.sentence).toMatch(
    /bootstrap-expect is 5.* set it to 3/,
  );
});

it('expects no response yet from a young server that a recreated StatefulSet has adopted', () => {
  const inputs = loadFixture('consul-no-volume');
  inputs.storageClasses = loadFixture(
    'consul-persistent-healthy',
  ).storageClasses;
  const request = { repair: 'add-storage', size: '1Gi' };
  const latest = runAt(inputs, request, 'recreate-set');
  inputs.pods[2].containers[0].startedAt = before(inputs, 0.1);
  inputs.probes = new Map();
  expect(status(inputs, { latest }).verdict.reason).toBe('OperationRunning');
});
