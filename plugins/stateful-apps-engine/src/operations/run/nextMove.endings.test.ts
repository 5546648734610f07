import { loadFixture } from '../../__fixtures__';
import { underSource } from '../../__testUtils__/underSource';
import { approvedRun, quorumLostInputs } from '../__testUtils__';
import { planRepair } from '../plan/planRepair';
import { nextMove } from './nextMove';

const SCALE = { repair: 'scale', replicas: 3 };

/** A run under a paused sync, whose first steps have just finished. */
function started(request, done, app = loadFixture('web-two-identities')) {
  const inputs = underSource('flux', app);
  const { statefulSet: set, now } = inputs;
  set.annotations['stateful-apps.io/source-paused'] = `shop@${now} by ada`;
  const run = approvedRun(planRepair(inputs, request), {
    request,
    setUid: set.uid,
  });
  run.steps.fill(
    { startedAt: now, endedAt: now, outcome: 'done', notes: [] },
    0,
    done,
  );
  return { run, inputs };
}

describe('an ended run says to resume the sync', () => {
  it.each([
    ['before any change', () => started(SCALE, 0), true],
    ['after a change', () => started(SCALE, 1), false],
    [
      'without a quorum',
      () => started({ repair: 'quorum' }, 0, quorumLostInputs()),
      false,
    ],
  ])('only if it is settled: cancelled %s', (_, start, resumes) => {
    const { run, inputs } = start();
    const { move, why } = nextMove({ ...run, isCancelled: true }, inputs);
    expect([move, why.includes('flux resume')]).toEqual(['end', resumes]);
  });

  it('also if it was paused after the plan was made', () => {
    const { run, inputs } = started(SCALE, Infinity);
    delete run.plan.followUp;
    expect(nextMove(run, inputs).why).toContain('flux resume');
    expect(nextMove(run, undefined).why).not.toContain('flux resume');
  });
});

describe('a cancellation after the point of no return', () => {
  function cancelled() {
    const { run, inputs } = started(SCALE, 1);
    run.plan.steps[0].isPointOfNoReturn = true;
    inputs.statefulSet.replicas = SCALE.replicas;
    return { run: { ...run, isCancelled: true, why: 'Waiting.' }, inputs };
  }

  it('ends an ordinary wait only after 90 seconds', () => {
    const { run, inputs } = cancelled();
    expect(nextMove(run, inputs).move).toBe('wait');
    run.plan.steps[1].action = { type: 'await', until: 'voters' };
    expect(nextMove(run, undefined, 90_000).move).toBe('wait');
    expect(nextMove(run, undefined, 90_001).why).toContain(
      'The wait was cancelled',
    );
  });

  it('ends the wait for an obstacle at once', () => {
    const { run, inputs } = cancelled();
    const { why } = nextMove(run, { ...inputs, writeRefusal: 'Denied.' });
    expect(why).toContain('The wait was cancelled. Denied.');
  });

  it('does not stop a step that can run', () => {
    const { run, inputs } = cancelled();
    run.steps[0].endedAt = '2020-01-01T00:00:00Z';
    run.plan.steps[1].action = run.plan.steps[0].action;
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step: 1 });
  });
});

it('ends a restore by its own rules', () => {
  const { run, inputs } = started(SCALE, 0);
  const restore = { ...run, request: { repair: 'restore' }, isCancelled: true };
  expect(nextMove(restore, inputs).why).toContain('Nothing was restored');
});
