import { makeUnready, ON_DELETE } from '../../__testUtils__/chartApp';
import { approvedRun } from '../__testUtils__/approvedRun';
import { budgets, managedApp } from '../__testUtils__/managedApp';
import { planRepair } from '../plan/planRepair';
import { nextMove } from './nextMove';
import { pendingTurn } from './restartInTurn';

let app;
let run;

function approve(
  source,
  shape = {},
  { unready = [], request = { repair: 'restart' } } = {},
) {
  app = managedApp(source, shape);
  makeUnready(app, ...unready);
  run = approvedRun(planRepair(app, request), { request, setUid: 'db' });
}

function finish(step) {
  run.steps[step] = {
    startedAt: app.now,
    endedAt: app.now,
    outcome: 'done',
    notes: [],
  };
}

function becomeReady(ordinal) {
  app.pods[ordinal].conditions = [
    { type: 'Ready', status: 'True', lastTransitionTime: app.now },
  ];
}

function replace(ordinal, step = 0) {
  finish(step);
  app.pods[ordinal].uid += '-new';
  becomeReady(ordinal);
}

function moveAfter(seconds) {
  app = {
    ...app,
    now: new Date(Date.parse(app.now) + seconds * 1000).toISOString(),
  };
  return nextMove(run, app);
}

describe('minReadySeconds', () => {
  const SLOW = { spec: { minReadySeconds: 200 } };

  it('holds the next pod, even beyond the usual time limit', () => {
    approve('flux', { spec: { minReadySeconds: 1000 } });
    replace(2);
    expect(moveAfter(999).move).toBe('wait');
    expect(moveAfter(1).move).toBe('pass');
  });

  it('does not extend the time limit of another operation', () => {
    approve(
      'flux',
      { spec: { minReadySeconds: 1000 } },
      { request: { repair: 'restart-pod', ordinal: 2 } },
    );
    replace(2);
    expect(moveAfter(999).move).toBe('end');
  });

  it('does not hold a deletion that has happened', () => {
    approve('flux', SLOW);
    becomeReady(0);
    run.steps[0].startedAt = app.now;
    app.pods[2].deletionTimestamp = app.now;
    expect(moveAfter(1).move).toBe('do');
  });

  it('holds a pod for another that has just recovered', () => {
    approve('flux', SLOW);
    becomeReady(0);
    expect(moveAfter(199)).toMatchObject({
      move: 'wait',
      why: expect.stringMatching(/^db-0 .*minReadySeconds/),
    });
    expect(moveAfter(1).move).toBe('do');
  });

  it.each([
    ['for the pod that stops', 2, 'flux', SLOW, {}],
    ['a pod that is down', 0, 'flux', SLOW, { unready: [2] }],
    [
      'without a source',
      0,
      'none',
      { spec: { ...SLOW.spec, ...ON_DELETE } },
      {},
    ],
    [
      'a single restart',
      0,
      'flux',
      SLOW,
      { request: { repair: 'restart-pod', ordinal: 2 } },
    ],
  ])('does not hold %s', (_, recent, ...args) => {
    approve(...args);
    becomeReady(recent);
    expect(moveAfter(1).move).toBe('do');
  });
});

it.each([0, 1, 2])('stops for a new revision after %i steps', done => {
  approve('operator');
  if (done > 0) replace(2);
  if (done > 1) finish(1);
  app.statefulSet.status.updateRevision = 'db-b';
  const { state, why } = moveAfter(5);
  expect(state).toBe('stopped');
  expect(why).toContain('pod template');
  expect(why.includes('had started')).toBe(done > 0);
});

it('finishes a stored run that writes the annotation', () => {
  approve('none');
  app = managedApp('flux');
  expect(moveAfter(1)).toEqual({ move: 'do', step: 0 });
  finish(0);
  app.statefulSet.status.updateRevision = 'db-b';
  for (const pod of app.pods) pod.revision = 'db-b';
  expect(moveAfter(5).move).toBe('pass');
});

it('waits for all pods except those that were down and are still to go', () => {
  approve('flux', {}, { unready: [0, 1] });
  replace(0);
  expect(moveAfter(5).move).toBe('pass');
  makeUnready(app, 2);
  expect(moveAfter(1).why).toBe('Waiting for pods: db-2.');
});

it('checks each PDB again before a deletion', () => {
  approve('flux', { others: budgets(1, 1) });
  replace(2);
  finish(1);
  expect(moveAfter(5)).toEqual({ move: 'do', step: 2 });
  app.disruptionBudgets[1].disruptionsAllowed = 0;
  expect(moveAfter(1)).toMatchObject({
    move: 'wait',
    why: expect.stringContaining('pdb-1'),
  });
});

it.each([
  [[1, 1], 'wait'],
  [[1], 'do'],
])('with outdated PDBs %j, relies only on an eviction', (allowed, move) => {
  approve('flux', { others: budgets(...allowed) });
  app.freshness.find(it => it.resource === 'poddisruptionbudgets').state =
    'stale';
  expect(moveAfter(1).move).toBe(move);
});

it('deletes a recovered pod although PDBs cannot be read', () => {
  approve('flux', {}, { unready: [2] });
  becomeReady(2);
  app.freshness.find(it => it.resource === 'poddisruptionbudgets').state =
    'forbidden';
  expect(moveAfter(1).move).toBe('do');
});

it.each([
  ['missing', () => app.pods.shift()],
  ['unready', () => makeUnready(app, 0)],
])('stops no ready pod while another is %s', (_, harm) => {
  approve('flux', { replicas: 2 });
  harm();
  expect(pendingTurn(run, 0, app)).toMatch(/^db-0 is not ready/);
  expect(moveAfter(1).move).not.toBe('do');
});

it('replaces down pods that need each other, and then waits for all', () => {
  approve('operator', { spec: ON_DELETE }, { unready: [0, 1, 2] });
  for (const ordinal of [0, 1, 2]) {
    expect(moveAfter(1)).toEqual({ move: 'do', step: ordinal * 2 });
    finish(ordinal * 2);
    expect(moveAfter(5).move).toBe('wait');
    app.pods[ordinal].uid += '-new';
    expect(moveAfter(5).move).toBe(ordinal < 2 ? 'pass' : 'wait');
    finish(ordinal * 2 + 1);
  }
});
