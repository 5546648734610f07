import { LEADERLESS, memberInputs } from '../__fixtures__/memberInputs';
import {
  annotated,
  chartApp,
  makeUnready,
  PEERS,
} from '../__testUtils__/chartApp';
import { annotate, patroniApp } from '../__testUtils__/patroniApp';
import { AppInputs, offerRepairs, RepairRequest } from '../common';
import { isRecovering } from '../forecast/gate';
import { approvedRun } from '../operations/__testUtils__/approvedRun';
import { planRepair } from '../operations/plan/planRepair';
import { findObstacle } from '../operations/run/obstacles';
import { withOperation } from '../operations/status/withOperation';
import { assessWithClock } from '../status/assessApp';
import { nextHistory } from '../status/history/history';

const STATED = { metadata: annotated('replication', 'quorum') };
const ASSUMED = { env: PEERS };
const ORDERED = { ...ASSUMED, spec: { podManagementPolicy: 'OrderedReady' } };

let app: AppInputs;

/** Assesses the app every five seconds, as the backend does. Returns the statuses. */
function watch(seconds: number, activity = {}) {
  return Array.from({ length: seconds / 5 }, () => {
    app.now = new Date(Date.parse(app.now) + 5_000).toISOString();
    for (const it of app.reports?.values() ?? []) it.at = app.now;
    const { uid, name } = app.statefulSet;
    for (const pod of app.pods)
      pod.owner ??= { kind: 'StatefulSet', name, uid };
    const { incarnations, changes } = nextHistory(app.incarnations ?? {}, app);
    Object.assign(app, { incarnations, history: [...app.history, ...changes] });
    const assessment = assessWithClock(app, 1);
    const { view, outageClock, replicationClock } = assessment;
    Object.assign(app, { previous: view, outageClock, replicationClock });
    return withOperation(assessment, activity);
  });
}

const after = (seconds: number) => watch(seconds).at(-1)!.verdict;
const statesOf = (seconds: number) => [
  ...new Set(watch(seconds).map(it => it.verdict.state)),
];

function serve(inputs: AppInputs) {
  app = inputs;
  expect(after(5).state).toBe('healthy');
}

function makeReady(...ordinals: number[]) {
  makeUnready(app, ...ordinals);
  for (const it of ordinals) app.pods[it].conditions[0].status = 'True';
}

/** Gives these replicas new pods that have never been ready. */
function replace(...ordinals: number[]) {
  for (const it of ordinals) {
    const pod = app.pods[it];
    pod.uid += '-new';
    pod.creationTimestamp = app.now;
    for (const container of pod.containers)
      Object.assign(container, { ready: false, startedAt: app.now });
  }
  makeUnready(app, ...ordinals);
}

function scale(replicas: number, pods = app.pods.slice(0, replicas)) {
  app = { ...app, pods, statefulSet: { ...app.statefulSet, replicas } };
}

function restartBackend() {
  app = { ...app, outageClock: undefined, previous: undefined };
}

function deadlock() {
  replace(0);
  app.pods.length = 1;
}

describe('an outage', () => {
  it.each<[string, () => AppInputs, () => void, string]>([
    [
      'assumed votes',
      () => chartApp({ replicas: 3, ...ASSUMED }),
      () => makeUnready(app, 1, 2),
      'NotReady',
    ],
    [
      'stated votes',
      () => chartApp({ replicas: 3, ...STATED }),
      () => replace(0, 1, 2),
      'NotReady',
    ],
    [
      'a member health provider',
      memberInputs,
      () => {
        const { pods, reports } = memberInputs(['down', 'down', 'down']);
        Object.assign(app, { pods, reports });
        for (const it of [0, 1, 2]) app.pods.push(starting(it));
      },
      'QuorumAway',
    ],
    [
      'Patroni',
      patroniApp,
      () => {
        for (const it of [0, 1, 2])
          annotate(app, it, '4', 'replica', { state: 'starting' });
      },
      'NoPrimary',
    ],
  ])('with %s requires action after three minutes', (_, make, fail, reason) => {
    serve(make());
    fail();
    expect(statesOf(180)).toEqual(['healing']);
    const [status] = watch(5);
    expect(status.verdict).toMatchObject({
      state: 'needs-person',
      reason,
      sentence: expect.stringContaining('three minutes'),
      next: { command: expect.stringContaining('describe pod') },
    });
    expect(status.verdict.sentence).toContain('Waiting may still help.');
    expect(isRecovering(status.verdict)).toBe(true);
    expect(status.identities).toEqual((app.previous as any).identities);
    expect(offerRepairs(status)).toEqual(offerRepairs(app.previous as any));
  });

  function starting(ordinal: number) {
    const pod = memberInputs().pods[ordinal];
    return {
      ...pod,
      uid: `new-${ordinal}`,
      phase: 'Pending' as const,
      creationTimestamp: app.now,
      conditions: pod.conditions.filter(it => it.type === 'PodScheduled'),
      containers: pod.containers.map(it => ({
        ...it,
        ready: false,
        state: 'waiting' as const,
        reason: 'PodInitializing',
      })),
    };
  }

  it('keeps an earlier escalation, which no caller waits for', () => {
    serve(memberInputs());
    watch(200);
    app.reports = memberInputs([LEADERLESS, LEADERLESS, LEADERLESS]).reports;
    expect(after(70).state).toBe('needs-person');
    expect(isRecovering(after(180))).toBe(false);
  });

  it('requires action while nodes are unreachable', () => {
    serve(chartApp({ replicas: 3, ...ASSUMED }));
    makeUnready(app, 1, 2);
    for (const it of [1, 2]) app.nodes[it].ready = 'Unknown';
    expect(after(185)).toMatchObject({
      state: 'needs-person',
      escalatedFrom: { state: 'unknown', reason: 'NodeLost' },
    });
  });

  describe('of replicas that vote', () => {
    beforeEach(() => {
      serve(chartApp({ replicas: 3, ...ASSUMED }));
      replace(0, 1, 2);
    });

    it('ends with a ready majority', () => {
      watch(185);
      makeReady(0, 1);
      expect(after(5).state).toBe('healing');
    });

    it('is timed across a restart of the backend', () => {
      watch(120);
      restartBackend();
      expect(statesOf(55)).toEqual(['healing']);
      expect(after(10).state).toBe('needs-person');
      restartBackend();
      expect(after(5).state).toBe('needs-person');
    });

    it('is Unknown while the pods cannot be read, and then continues', () => {
      watch(185);
      const { freshness } = app;
      app.freshness = freshness.map(it => ({ ...it, state: 'stale' }));
      expect(statesOf(300)).toEqual(['unknown']);
      app.freshness = freshness;
      expect(after(5).state).toBe('needs-person');
    });

    const flap = (upSeconds: number) =>
      Array.from({ length: 5 }, () => {
        const down = statesOf(70);
        makeReady(0, 1);
        const up = statesOf(upSeconds);
        makeUnready(app, 0, 1);
        return [...down, ...up];
      });

    it('runs through short recoveries, and the status stays', () => {
      expect(new Set(flap(10).slice(3).flat())).toEqual(
        new Set(['needs-person']),
      );
      makeReady(0, 1);
      expect(after(25).state).toBe('healing');
    });

    it('is not added to an earlier one', () => {
      expect(flap(25).flat()).not.toContain('needs-person');
    });
  });
});

describe('no outage is reported for', () => {
  it.each<[string, object, () => void]>([
    ['one unready voter', ASSUMED, () => makeUnready(app, 2)],
    [
      'independent replicas, while one serves',
      { ...ASSUMED, metadata: annotated('replication', 'independent') },
      () => makeUnready(app, 1, 2),
    ],
    ['a stopped app', STATED, () => scale(0)],
    ['fewer replicas than peers, if all are ready', ASSUMED, () => scale(1)],
  ])('%s', (_, options, change) => {
    serve(chartApp({ replicas: 3, ...options }));
    change();
    expect(statesOf(400)).not.toContain('needs-person');
  });

  it('a first start', () => {
    app = chartApp({ replicas: 3, ...STATED });
    replace(1, 2);
    expect(statesOf(400)).toEqual(['healing']);
  });

  it('a first start of Patroni, whose pods are ready before it reports', () => {
    serve(chartApp({ replicas: 3 }));
    for (const it of [0, 1, 2])
      annotate(app, it, '4', 'replica', { state: 'starting' });
    expect(statesOf(400)).toEqual(['healing']);
  });

  it.each([0, 1])('a scale-up from %d, if the votes are assumed', replicas => {
    serve(chartApp({ replicas: 3, ...ASSUMED }));
    const { pods } = app;
    scale(replicas);
    watch(600);
    scale(3, pods);
    replace(...[0, 1, 2].slice(replicas));
    expect(statesOf(200)).toEqual(['healing']);
    restartBackend();
    expect(statesOf(200)).toEqual(['healing']);
  });

  it('the time at zero replicas', () => {
    serve(chartApp({ replicas: 3, ...STATED }));
    const { pods } = app;
    makeUnready(app, 0, 1, 2);
    watch(185);
    scale(0);
    watch(600);
    scale(3, pods);
    replace(0, 1, 2);
    expect(statesOf(180)).toEqual(['healing']);
    expect(after(5).state).toBe('needs-person');
  });
});

describe('an operation', () => {
  /** A run whose steps have all started. */
  function start(request: RepairRequest) {
    const plan = planRepair(app, request)!;
    return approvedRun(plan, {
      request,
      steps: plan.steps.map(() => ({ notes: [], startedAt: app.now })),
      approvedAt: app.now,
      setUid: app.statefulSet.uid,
    });
  }

  it('explains its own outage, which counts from its end', () => {
    serve(chartApp({ replicas: 2, ...STATED }));
    const latest = start({ repair: 'restart-pod', ordinal: 1 });
    replace(1);
    expect(
      new Set(watch(240, { latest }).map(it => it.verdict.reason)),
    ).toEqual(new Set(['OperationRunning']));
    Object.assign(latest, { state: 'done', endedAt: app.now });
    expect(watch(175, { latest }).at(-1)!.verdict.state).toBe('healing');
    expect(watch(5, { latest })[0].verdict.state).toBe('needs-person');
  });

  it('does not hide the failure of another replica, and is not given up', () => {
    serve(chartApp({ replicas: 3, ...STATED }));
    const latest = start({ repair: 'restart-pod', ordinal: 1 });
    replace(1, 2);
    expect(watch(240, { latest }).at(-1)).toMatchObject({
      verdict: { state: 'needs-person', reason: 'NotReady' },
      operation: { state: 'running' },
    });
    expect(findObstacle(latest, app, 240_000)).toBeUndefined();
  });
});

describe('a deadlock under OrderedReady', () => {
  it.each([false, true])('requires action; after a stop: %s', wasStopped => {
    serve(chartApp({ replicas: 3, ...ORDERED }));
    const { pods } = app;
    if (wasStopped) scale(0);
    watch(600);
    scale(3, pods);
    deadlock();
    expect(statesOf(180)).toEqual(['healing']);
    restartBackend();
    const { state, sentence, next } = after(5);
    expect(state).toBe('needs-person');
    expect(sentence).toMatch(/majority.*Waiting may not help/);
    expect(next?.command).toContain('Parallel');
  });

  it('is not assumed for a member that crashes', () => {
    serve(chartApp({ replicas: 3, ...ORDERED }));
    deadlock();
    watch(120);
    const [container] = app.pods[0].containers;
    Object.assign(container, { restartCount: 1, startedAt: app.now });
    expect(after(30).next?.command).toBeUndefined();
    Object.assign(container, { state: 'waiting', reason: 'CrashLoopBackOff' });
    expect(after(60).next?.command).toMatch(/ logs db-0 .*--previous$/);
  });
});

describe('several unready replicas of an app that is not queried', () => {
  it.each([
    ['nothing is known', {}],
    ['they only appear to vote', ASSUMED],
  ])('require action after three minutes if %s', (_, shape) => {
    serve(chartApp({ replicas: 6, ...shape }));
    makeUnready(app, 0, 3);
    expect(statesOf(175)).toEqual(['healing']);
    expect(after(10)).toMatchObject({
      state: 'needs-person',
      reason: 'NotReady',
      sentence: expect.stringMatching(/^Several replicas .* may be down/),
    });
    makeReady(0, 3);
    expect(after(5).state).toBe('healthy');
  });

  it('require action while a partition parks a rollout', () => {
    serve(chartApp({ replicas: 6 }));
    app.statefulSet.partition = 4;
    app.statefulSet.status.currentRevision = 'old';
    makeUnready(app, 0, 3);
    expect(statesOf(300)).toEqual(['healing', 'needs-person']);
  });

  it.each<[string, object, () => void]>([
    ['only one is down', {}, () => makeReady(3)],
    ['the others are stated to serve', STATED, () => {}],
    [
      'a rollout runs',
      {},
      () => (app.statefulSet.status.currentRevision = 'old'),
    ],
    [
      'a node is drained',
      {},
      () => {
        const { nodeName } = app.pods[0];
        app.nodes = app.nodes.map(it => ({
          ...it,
          unschedulable: it.name === nodeName,
        }));
      },
    ],
    [
      'they were never ready',
      {},
      () => {
        replace(0, 3);
        app.incarnations = {};
      },
    ],
  ])('have ten minutes if %s', (_, shape, change) => {
    serve(chartApp({ replicas: 6, ...shape }));
    makeUnready(app, 0, 3);
    change();
    expect(statesOf(300)).toEqual(['healing']);
  });
});
