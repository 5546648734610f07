import * as fc from 'fast-check';
import { budget, LABELS, refusalOf } from '../__testUtils__/chartApp';
import { annotate, observe, patroniApp } from '../__testUtils__/patroniApp';
import { projectPatroni } from '../common';
import { forecast } from '../forecast/forecast';
import { nextTimeline } from '../history/nextTimeline';
import { approvedRun } from '../operations/__testUtils__/approvedRun';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';
import { nextMove } from '../operations/run/nextMove';

const RESTART = { repair: 'restart' };
const RESTORE = { repair: 'restore-volumes', snapshot: 'first' };
const pod = ordinal => ({ repair: 'restart-pod', ordinal });
const codes = ({ risks = [] }) => risks.map(it => it.code);
const deleted = ({ steps }) =>
  steps.flatMap(it => it.action.pods?.map(each => each.pod) ?? []);
const last = (...args) => observe(...args).at(-1).verdict;

describe.each(['3', '4'])('Patroni %s', version => {
  const app = (options = {}) => patroniApp({ version, ...options });
  const blocked = (options = {}) => {
    const inputs = app(options);
    const { primary = 0 } = options;
    observe(inputs, 40);
    for (const ordinal of inputs.pods.keys())
      if (ordinal !== primary) annotate(inputs, ordinal, version, 'blocked');
    observe(inputs, 120, [primary]);
    return inputs;
  };

  it('stays healthy while it is busy, and then idle', () => {
    const inputs = app();
    observe(inputs, 10);
    const views = [
      ...observe(inputs, 10, [0]),
      ...observe(inputs, 300, [0, 1, 2]),
      ...observe(inputs, 10, [1, 2]),
      ...observe(inputs, 300),
    ];
    expect([...new Set(views.map(it => it.verdict.sentence))]).toEqual([
      'Healthy. 3 of 3 replicas are ready. db-0 is the primary, and every replica follows it.',
    ]);
    expect(views[5].identities[1].appRole).toEqual({
      name: 'replica',
      timeline: 2,
      lagBytes: 100,
    });
  });

  it('shows data only while the pod is ready', () => {
    const inputs = app();
    const data = () => observe(inputs, 10).at(-1).identities[1].data;
    expect(data()).toBe('present');
    inputs.pods[1].conditions = [];
    expect(data()).toBeUndefined();
  });

  it('reports blocked replication, and keeps the primary', () => {
    const inputs = blocked();
    expect(last(inputs, 10)).toMatchObject({
      state: 'needs-person',
      reason: 'ReplicaNotFollowing',
    });
    for (const request of [pod(0), RESTART])
      expect(planRepair(inputs, request).refusedBy).toBe('PrimaryKept');
    expect(refusalOf(planRepair(inputs, pod(1)))).toBe('');
    expect(
      forecast(inputs, { type: 'delete-pods', ordinals: [0] }).outcome,
    ).toBe('at-risk');
    expect(last(inputs, 20, [1, 2])).toMatchObject({
      state: 'healing',
      sentence: expect.stringContaining('catching up'),
    });
  });

  it('stops the primary only when a replica has the writes up to the approval', () => {
    const inputs = app();
    observe(inputs, 40);
    const run = approvedRun(planRepair(inputs, pod(0)), {
      request: pod(0),
      setUid: 'db',
    });
    observe(inputs, 20, [0]);
    expect(nextMove(run, inputs)).toMatchObject({
      move: 'wait',
      why: expect.stringContaining('latest writes'),
    });
    observe(inputs, 10, [1]);
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step: 0 });
  });

  it('is done only with a primary', () => {
    const inputs = app();
    const run = approvedRun(planRepair(inputs, pod(0)), {
      request: pod(0),
      setUid: 'db',
    });
    run.steps[0] = {
      startedAt: inputs.now,
      endedAt: inputs.now,
      outcome: 'done',
      notes: [],
    };
    inputs.pods[0].uid = 'new';
    annotate(inputs, 0, version, 'blocked');
    expect(last(inputs, 30)).toMatchObject({
      state: 'healing',
      reason: 'Electing',
    });
    expect(last(inputs, 50)).toMatchObject({
      reason: 'NoPrimary',
      next: {
        command: expect.stringContaining('patronictl failover --candidate'),
      },
    });
    expect(nextMove(run, inputs).move).toBe('wait');
    annotate(inputs, 1, version, 'primary');
    expect(nextMove(run, inputs).move).toBe('pass');
  });

  it('refuses to restore only the primary, and says that a replica recovers nothing', () => {
    const inputs = withSnapshots(app());
    expect(planRepair(inputs, { ...RESTORE, ordinal: 0 }).refusedBy).toBe(
      'PrimaryKept',
    );
    expect(
      planRepair(inputs, { ...RESTORE, ordinal: 1 }).risks[0].sentence,
    ).toMatch(/^This recovers nothing/);
    const all = planRepair(inputs, RESTORE);
    expect(codes(all)).toEqual(['ManualFailover']);
    expect(all.steps.at(-1).action.needsPrimary).toBe(true);
  });

  it.each([RESTORE, { repair: 'scale', replicas: 0 }])(
    'allows $repair of all pods with a required risk',
    request => {
      expect(
        planRepair(withSnapshots(blocked()), request).risks,
      ).toContainEqual(
        expect.objectContaining({
          code: 'BrokenReplication',
          isRequired: true,
        }),
      );
    },
  );

  it('keeps the primary and its PVC while the other replica lags', () => {
    const scale = { repair: 'scale', replicas: 1 };
    expect(
      planRepair(app({ replicas: 2, primary: 1 }), scale),
    ).not.toHaveProperty('risks');
    const inputs = blocked({ replicas: 2, primary: 1 });
    expect(planRepair(inputs, scale).refusedBy).toBe('PrimaryKept');
    inputs.statefulSet.replicas = 1;
    inputs.pods.pop();
    expect(last(inputs, 70).next.sentence).toContain(
      'PVC data-db-1: scale up again',
    );
    expect(
      planRepair(inputs, { repair: 'delete-claim', claim: 'data-db-1' })
        .refusedBy,
    ).toBe('PrimaryKept');
  });

  it('shows a pause, and how to end it', () => {
    const inputs = app();
    annotate(inputs, 0, version, 'paused');
    expect(last(inputs, 10).sentence).toContain('Patroni is paused');
    expect(
      planRepair(inputs, pod(0)).guards.find(it => it.outcome === 'fail')
        .command,
    ).toMatch(/patronictl resume$/);
  });

  it('gives the switchover that frees the primary from its PDB', () => {
    const selector = {
      matchLabels: { ...LABELS, role: app().pods[0].labels.role },
    };
    const { guards } = planRepair(
      app({ others: [budget({ minAvailable: 1, selector })] }),
      RESTART,
    );
    expect(guards.find(it => it.outcome === 'fail').command).toMatch(
      /patronictl switchover --candidate db-1$/,
    );
  });

  it('replaces the primary last, and only if the election cannot lose a write', async () => {
    const replica = fc.constantFrom(
      'current',
      'current',
      'blocked',
      'diverged',
      'nofailover',
      'malformed',
      'cloning',
    );
    await fc.assert(
      fc.property(
        fc.array(replica, { minLength: 1, maxLength: 4 }),
        fc.nat(),
        (states, index) => {
          const primary = index % states.length;
          const inputs = app({ replicas: states.length, primary });
          const fields = {
            diverged: { timeline: 1, xlog_location: 9000 },
            nofailover: { tags: { nofailover: true } },
            malformed: { state: 7 },
            cloning: { state: 'creating replica' },
          };
          const truth = states.map((it, ordinal) =>
            ordinal === primary ? 'primary' : it,
          );
          truth.forEach(
            (it, ordinal) =>
              it !== 'primary' &&
              annotate(
                inputs,
                ordinal,
                version,
                /blocked|diverged/.test(it) ? 'blocked' : 'replica',
                fields[it],
              ),
          );
          const following = [...truth.keys()].filter(it =>
            /primary|current|nofailover/.test(truth[it]),
          );
          expect(last(inputs, 60, following).state === 'healthy').toBe(
            following.length === truth.length,
          );
          const isSafe =
            truth.length === 1 ||
            (truth.includes('current') && !truth.includes('diverged'));
          const plan = planRepair(inputs, RESTART);
          expect([
            plan.refusedBy,
            planRepair(inputs, pod(primary)).refusedBy,
          ]).toEqual(Array(2).fill(isSafe ? undefined : 'PrimaryKept'));
          expect(deleted(plan).at(-1)).toBe(
            isSafe && truth.length > 1 ? `db-${primary}` : undefined,
          );
          expect(codes(plan)).toEqual([]);
        },
      ),
    );
  });

  it('protects a primary whose readiness probe fails, and trusts no restarted replica that has not reported', () => {
    const inputs = app({ replicas: 2 });
    inputs.pods[0].containers[0].ready = false;
    Object.assign(inputs.pods[1].containers[0], {
      ready: false,
      restartCount: 1,
    });
    expect(planRepair(inputs, pod(0)).refusedBy).toBe('PrimaryKept');
  });

  it('heals through a long clone and its start', () => {
    const inputs = app();
    annotate(inputs, 1, version, 'blocked', { state: 'creating replica' });
    expect(last(inputs, 1800).state).toBe('healing');
    annotate(inputs, 1, version, 'blocked', { state: 'starting' });
    expect(last(inputs, 120).state).toBe('healing');
  });

  it('ignores the annotation of a stopped container, so that primary can be replaced', () => {
    const inputs = blocked();
    inputs.pods[0].containers[0].state = 'waiting';
    expect(last(inputs, 70).reason).toBe('NoPrimary');
    expect(refusalOf(planRepair(inputs, pod(0)))).toBe('');
  });
});

it('records a change of primary, and nothing for new positions', () => {
  const inputs = patroniApp();
  const { marks } = nextTimeline(new Map(), inputs, observe(inputs, 10)[0]);
  expect(
    nextTimeline(marks, inputs, observe(inputs, 10, [0, 1, 2])[0]).marks,
  ).toBe(marks);
  const after = patroniApp({ primary: 2 });
  expect(
    nextTimeline(marks, after, observe(after, 10)[0]).changes,
  ).toMatchObject([
    { entry: { sentence: 'The primary changed from db-0 to db-2.' } },
  ]);
});

it('keeps no text of an annotation', () => {
  expect(projectPatroni({ status: 'deployed' })).toBeUndefined();
  expect(projectPatroni({ status: '{"conn_url": ' })).toEqual({});
  expect(
    projectPatroni({
      status:
        '{"conn_url":"secret","role":"standby_leader","state":"secret","timeline":"secret"}',
    }),
  ).toEqual({ role: 'primary', state: 'stopped' });
});
