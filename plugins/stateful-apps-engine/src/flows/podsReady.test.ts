import { loadFixture } from '../__fixtures__';
import { memberInputs } from '../__fixtures__/memberInputs';
import { chartApp } from '../__testUtils__/chartApp';
import { observe, patroniApp } from '../__testUtils__/patroniApp';
import { explainApp } from '../actions/explainApp';
import { summarizeApp } from '../common';
import { statusAlert } from '../notifications/notices';
import { approvedRun } from '../operations/__testUtils__/approvedRun';
import { planRepair } from '../operations/plan/planRepair';
import { nextMove } from '../operations/run/nextMove';
import { withOperation } from '../operations/status/withOperation';
import { assessApp, assessWithClock } from '../status/assessApp';

const SCALE = { repair: 'scale', replicas: 4 };
const NOT_CHECKED =
  /only the readiness of pods and volumes is checked, not the data or the app's own state\.$/;

const unqueried = (options = {}) => chartApp({ replicas: 3, ...options });

function patroni() {
  const inputs = patroniApp();
  observe(inputs, 40);
  return inputs;
}

function runOf(inputs, request, step = { notes: [] }) {
  const plan = planRepair(inputs, request);
  expect(plan.refusedBy).toBeUndefined();
  return approvedRun(plan, {
    request,
    ref: inputs.ref,
    setUid: inputs.statefulSet.uid,
    steps: plan.steps.map(() => ({ startedAt: inputs.now, ...step })),
  });
}

function resultOf(inputs, request) {
  const done = { endedAt: inputs.now, outcome: 'done', notes: [] };
  const { state, why } = nextMove(runOf(inputs, request, done), inputs);
  expect(state).toBe('done');
  return why;
}

const recoveryTitle = view =>
  statusAlert({ view, delayMs: 0 }, 'needs-person NotReady').notice.title;

describe('an app that is not queried', () => {
  it.each(['example/queue', 'mongo', 'nats'])(
    'is Pods ready with the image %s, and keeps its state and reason',
    image => {
      const view = assessApp(unqueried({ image }), 1);
      expect(view.verdict).toMatchObject({
        state: 'healthy',
        reason: 'Healthy',
        checked: 'pods',
        sentence: expect.stringMatching(/^Pods ready\. 3 of 3 replicas/),
      });
      expect(summarizeApp(view)).toMatchObject({
        state: 'healthy',
        checked: 'pods',
      });
    },
  );

  it('is not called healthy in its explanation', () => {
    const text = explainApp({
      view: assessApp(unqueried(), 1),
      advice: { items: [], notChecked: [] },
      timeline: [],
    });
    expect(text).toContain('has the status Pods ready');
    expect(text).not.toMatch(/healthy/i);
  });

  it.each([
    [3, /has the status Pods ready$/],
    [0, /is stopped$/],
  ])(
    'is not called healthy after a recovery to %i replicas',
    (replicas, title) => {
      expect(recoveryTitle(assessApp(unqueried({ replicas }), 1))).toMatch(
        title,
      );
    },
  );

  it('says what is checked while an operation sets the status', () => {
    const inputs = unqueried();
    const latest = runOf(inputs, { repair: 'restart' });
    expect(
      withOperation(assessWithClock(inputs, 1), { latest }).verdict,
    ).toMatchObject({
      reason: 'OperationRunning',
      checked: 'pods',
      sentence: expect.stringMatching(
        /\. \d of \d replicas are ready, but it is unknown whether clients are served/,
      ),
    });
  });

  it('says what is checked after an operation has left a pod behind', () => {
    const inputs = { ...unqueried(), rescuePods: ['db-rescue'] };
    expect(withOperation(assessWithClock(inputs, 1), {}).verdict).toMatchObject(
      {
        reason: 'OperationUnfinished',
        checked: 'pods',
      },
    );
  });

  it.each([
    SCALE,
    { repair: 'restart' },
    { repair: 'restart-pod', ordinal: 1 },
  ])('says what the result of $repair leaves unchecked', request => {
    expect(resultOf(unqueried(), request)).toMatch(NOT_CHECKED);
  });
});

describe.each([
  ['Consul', () => loadFixture('consul-persistent-healthy'), undefined],
  ['nginx', () => loadFixture('web-two-identities'), undefined],
  ['an app with member health', () => memberInputs([{}, {}, {}]), 'members'],
  ['Patroni', patroni, 'members'],
])('%s, whose replicas report,', (_, load, checked) => {
  it('is Healthy', () => {
    const view = assessApp(load(), 1);
    expect(view.verdict.sentence).toMatch(/^Healthy\. /);
    expect(summarizeApp(view).checked).toBe(checked);
    expect(recoveryTitle(view)).toMatch(/is healthy again$/);
  });

  it('has no caveat in a result', () => {
    expect(resultOf(load(), { repair: 'restart-pod', ordinal: 1 })).toMatch(
      /^Replaced pod \S+$/,
    );
  });
});
