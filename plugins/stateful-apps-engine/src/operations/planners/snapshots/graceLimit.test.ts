import { chartApp, refusalOf } from '../../../__testUtils__/chartApp';
import { assessApp, assessWithClock } from '../../../status/assessApp';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';
import { limitRetries } from '../../run/limitRetries';
import { nextMove } from '../../run/nextMove';
import { withOperation } from '../../status/withOperation';

const REQUEST = { repair: 'restore-volumes', snapshot: 'first' };
const WEEK = 604_800;
const SWAP = 2;
const FINALIZER = 'stateful-apps.io/restore';
const HOOK = { lifecycle: { preStop: { exec: { command: ['drain'] } } } };

let app;
function use(seconds = WEEK, container: object = HOOK) {
  const pod = { terminationGracePeriodSeconds: seconds };
  app = withSnapshots(chartApp({ replicas: 3, container, pod }));
}
const restore = more => planRepair(app, { ...REQUEST, ...more });
const inSeconds = seconds =>
  new Date(Date.parse(app.now) + seconds * 1000).toISOString();
const terminate = (pod, seconds) =>
  Object.assign(pod, {
    deletionTimestamp: inSeconds(seconds),
    deletionGracePeriodSeconds: seconds,
  });

function runAt(step, request = REQUEST) {
  const run = approvedRun(planRepair(app, request), { request, setUid: 'db' });
  run.steps = run.steps.map((_, index) => ({
    notes: [],
    ...(index <= step && { startedAt: app.now }),
    ...(index < step && { endedAt: app.now, outcome: 'done' }),
  }));
  return run;
}

beforeEach(() => use());

describe('a restore of several replicas', () => {
  it.each([
    ['a command', HOOK],
    ['a request', { lifecycle: { preStop: { httpGet: { port: 80 } } } }],
  ])('limits a preStop hook that is %s', (_, container) => {
    use(WEEK, container);
    const { notes, steps } = restore();
    expect(notes.join()).toMatch(
      /preStop hook of db-0, db-1, db-2 .*ten minutes.*killed.*crash recovery/,
    );
    expect(steps[SWAP].action.graceLimitSeconds).toBe(600);
    expect(steps[SWAP].commands[0]).toMatch(
      /delete pod db-0 db-1 db-2 --ignore-not-found --grace-period=600$/,
    );
  });

  it.each([
    ['a shorter period', () => use(600), {}],
    ['no hook', () => use(WEEK, {}), {}],
    ['one replica', use, { ordinal: 1 }],
  ])('keeps the grace period with %s', (_, prepare, more) => {
    prepare();
    const plan = restore(more);
    expect(refusalOf(plan)).toBe('');
    expect(JSON.stringify(plan)).not.toMatch(/grace-period|graceLimit|preStop/);
  });

  it('stops pods with different periods together', () => {
    app.pods[0].terminationGracePeriodSeconds = 30;
    expect(restore().steps[SWAP].commands[0]).toMatch(
      /pod db-1 db-2 \S+ --grace-period=600 --wait=false && .* pod db-0 db-1 db-2 \S+$/,
    );
  });

  it('does not start while a hook with a later deadline is running', () => {
    const run = runAt(SWAP);
    run.steps[SWAP] = { notes: [] };
    terminate(app.pods[2], WEEK);
    const why = /db-2 to stop, after the preStop.*cannot be shortened/;
    expect(refusalOf(restore())).toMatch(why);
    expect(nextMove(run, app).why).toMatch(why);
    terminate(app.pods[2], 600);
    expect(refusalOf(restore())).toBe('');
  });
});

describe('a wait for pods to stop', () => {
  it.each([
    [6, 'OperationRunning', 'Kubernetes kills what still runs at'],
    [16, undefined, 'The grace period ended at'],
  ])('names them after %d minutes of a swap', (minutes, reason, end) => {
    const latest = runAt(SWAP);
    const deadline = inSeconds(600);
    app.pods.shift();
    for (const pod of app.pods) terminate(pod, 600);
    for (const claim of app.claims)
      Object.assign(claim, {
        deletionTimestamp: app.now,
        finalizers: [FINALIZER],
      });
    app.previous = assessApp(app, 0);
    app.now = inSeconds(minutes * 60);
    const view = withOperation(assessWithClock(app, 1), { latest });
    expect(view.verdict.sentence).toContain(
      `Waiting for db-1, db-2 to stop, after the preStop hook of container db. ${end} ${deadline}.`,
    );
    expect(view.verdict).toMatchObject(
      reason ? { reason } : { state: 'needs-person' },
    );
    expect(JSON.stringify(view)).not.toContain('kube-controller-manager');
  });

  it.each([
    { repair: 'restart-pod', ordinal: 2 },
    { repair: 'scale', replicas: 2 },
  ])('names the pod of %j, which keeps its own period', request => {
    const latest = runAt(1, request);
    expect(JSON.stringify(latest.plan)).not.toContain('grace-period');
    app.statefulSet.replicas = request.replicas ?? 3;
    terminate(app.pods[2], WEEK);
    const sentence = `Waiting for db-2 to stop, after the preStop hook of container db. Kubernetes kills what still runs at ${inSeconds(WEEK)}.`;
    expect(nextMove(latest, app).why).toBe(sentence);
    const view = withOperation(assessWithClock(app, 1), { latest });
    expect(view.verdict.sentence).toContain(sentence);
  });

  it('names the finalizer that keeps a pod from being created', () => {
    app.pods.shift();
    Object.assign(app.claims[0], {
      deletionTimestamp: inSeconds(-3600),
      finalizers: ['example.com/hold'],
    });
    expect(assessApp(app, 0).identities[0]).toMatchObject({
      state: 'needs-person',
      sentence: expect.stringMatching(/data-db-0 .*example.com\/hold/),
    });
  });
});

describe('a restore whose namespace is deleted', () => {
  const TERMINATING =
    'leases "db" is forbidden: unable to create new content in namespace course because it is being terminated';
  const LEFT =
    /restore cannot finish.*retained.*pvc-data-db-0, pvc-data-db-1 and pvc-data-db-2.*restored data is on new-0\..*finalizer stateful-apps.io\/restore.*patch pvc data-db-0 data-db-1 data-db-2 .*deleteFromPrimitiveList/;

  function failing(step, attempts) {
    const run = runAt(step);
    run.steps[0].notes.push({ incoming: { volume: 'new-0' } });
    return [run, limitRetries(run, { move: 'do', step }, attempts)];
  }

  it.each([
    ['at once if the API server says so', TERMINATING, 0, /^Namespace course/],
    ['if the app is gone', 'Forbidden', 600_000, /If namespace course/],
  ])('ends %s, and names what is left', (_, message, failingMs, cause) => {
    const [, end] = failing(SWAP, { message, failingMs, isAppGone: true });
    expect(end.state).toBe('needs-person');
    expect(end.why).toMatch(cause);
    expect(end.why).toMatch(LEFT);
  });

  it('names what is left if its step times out', () => {
    const [run] = failing(SWAP, { message: '', failingMs: 0 });
    expect(nextMove(run, undefined).why).toMatch(LEFT);
  });

  it.each([SWAP - 1, SWAP + 1])(
    'promises no volume and names no finalizer in the step with index %d',
    step => {
      const [, { why }] = failing(step, { message: TERMINATING, failingMs: 0 });
      expect(why).toMatch(/Check which of its PersistentVolumes/);
      expect(why).not.toContain('finalizer');
    },
  );

  it('keeps trying while the app is visible', () => {
    const attempts = { message: 'Forbidden', failingMs: 1e6, inputs: app };
    expect(failing(SWAP, attempts)[1].move).toBe('do');
  });
});
