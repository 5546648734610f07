import { loadFixture } from '../__fixtures__';
import { underSource } from '../lib/__testUtils__/underSource';
import { approvedRun, quorumLostInputs } from './__testUtils__';
import { nextMove } from './nextMove';
import { planRepair } from './planRepair';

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
