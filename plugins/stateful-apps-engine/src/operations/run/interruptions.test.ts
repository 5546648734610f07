import { AppInputs, OPERATIONS, RepairRun } from '../../common';
import { approvedRunsOf } from '../__testUtils__/everyOperation';
import { nextMove } from './nextMove';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

// These lists are stated independently of the steps' traits.
const REVERTED_BY = {
  'prove-copy': 'remove-rescue',
  'prove-image': 'remove-rescue',
  'check-image': 'remove-rescue',
  'hold-clients': 'release-clients',
  'stage-volumes': 'settle-volumes',
};
const BRINGS_BACK = [
  'recover-peers',
  'restore-snapshot',
  'release-clients',
  'swap-volumes',
  'settle-volumes',
  'recreate-set',
];

/** A run before and during each of its steps. */
function momentsOf([approved, inputs]: [RepairRun, AppInputs]) {
  const { now } = inputs;
  const { plan } = approved;
  const types = plan.steps.map(it => it.action!.type);
  const done = { startedAt: now, endedAt: now, outcome: 'done', notes: [] };
  const late = {
    ...inputs,
    now: new Date(Date.parse(now) + HOUR).toISOString(),
  };
  return types.flatMap((type, step) =>
    [false, true].map(isStarted => {
      const steps = [...approved.steps].fill(done, 0, step);
      if (isStarted) steps[step] = { startedAt: now, notes: [] };
      const begun = isStarted ? step + 1 : step;
      const owed = types
        .slice(0, begun)
        .flatMap(it => REVERTED_BY[it] ?? [])
        .filter(it => types.indexOf(it) >= step);
      return {
        name: `${isStarted ? 'during' : 'before'} step ${step + 1}, ${type}`,
        run: { ...approved, steps },
        inputs,
        late,
        step,
        type,
        isStarted,
        isForward: plan.steps.slice(0, begun).some(it => it.isPointOfNoReturn),
        remaining: types.slice(step),
        // Clients are unblocked before a pod is removed.
        rollbacks: [...new Set(owed)].sort(),
      };
    }),
  );
}

type Moment = ReturnType<typeof momentsOf>[number];

/** Runs the rollback steps that `nextMove` asks for, and returns them with the move that follows. */
function afterRollback(run: RepairRun, inputs?: AppInputs, workedMs = HOUR) {
  const move = nextMove(run, inputs, workedMs);
  if (move.move !== 'do' || !move.why) return { ...move, rollbacks: [] };
  const steps = [...run.steps];
  steps[move.step] = { startedAt: run.approvedAt, outcome: 'done', notes: [] };
  const next = afterRollback(
    { ...run, steps, why: move.why },
    inputs,
    workedMs,
  );
  const { type } = run.plan.steps[move.step].action!;
  return { ...next, rollbacks: [type, ...next.rollbacks] };
}

describe.each(['quorum', 'restore', ...Object.keys(OPERATIONS)])('%s', kind => {
  const runs = approvedRunsOf(kind);
  const moments = runs.flatMap(momentsOf);

  /** Whether the action reads the cluster itself. */
  const needsNoView = ({ run, type, isStarted }: Moment) =>
    type === 'recreate-set' || type === 'swap-volumes'
      ? isStarted
      : OPERATIONS[kind]?.transitions === 'snapshot' &&
        type !== 'await' &&
        run.steps[0].startedAt;

  function atEach(
    applies: (it: Moment) => unknown,
    check: (it: Moment) => void,
  ) {
    for (const moment of moments.filter(applies)) {
      try {
        check(moment);
      } catch (error) {
        throw new Error(`${moment.name}: ${error.message}`);
      }
    }
  }

  it('has a plan that starts', () => {
    for (const [run, inputs] of runs) {
      expect(run.plan.guards.filter(it => it.outcome !== 'pass')).toEqual([]);
      expect(nextMove(run, inputs, 0)).toMatchObject({ step: 0 });
    }
  });

  it('rolls back and stops if it is cancelled before the point of no return', () => {
    atEach(
      it => !it.isForward,
      ({ run, inputs, rollbacks }) => {
        for (const seen of [inputs, undefined]) {
          expect(afterRollback({ ...run, isCancelled: true }, seen, 0)).toEqual(
            {
              move: 'end',
              state: 'stopped',
              why: expect.stringContaining('was cancelled'),
              rollbacks,
            },
          );
        }
      },
    );
  });

  it('continues if it is cancelled after that point', () => {
    atEach(
      it => it.isForward,
      ({ run, inputs }) => {
        for (const seen of [inputs, undefined]) {
          expect(nextMove({ ...run, isCancelled: true }, seen, 0)).toEqual(
            nextMove(run, seen, 0),
          );
        }
      },
    );
  });

  it('lets a cancellation end a long wait only once the data is back', () => {
    atEach(
      it => it.isForward && !needsNoView(it),
      ({ run, remaining }) => {
        const waiting = { ...run, isCancelled: true, why: 'It waits.' };
        const mustFinish =
          kind === 'restore' || remaining.some(it => BRINGS_BACK.includes(it));
        expect(nextMove(waiting, undefined, 2 * MINUTE)).toMatchObject(
          mustFinish ? { move: 'wait' } : { state: 'needs-person' },
        );
      },
    );
  });

  it('continues without a view of the app if its action needs none', () => {
    atEach(needsNoView, ({ run, step }) => {
      expect(nextMove(run, undefined, 11 * MINUTE)).toEqual({
        move: 'do',
        step,
      });
    });
  });

  it('otherwise waits for an invisible app, and then ends', () => {
    atEach(
      it => !needsNoView(it),
      ({ run, step, type, isForward, rollbacks }) => {
        const limitMs = type === 'swap-volumes' ? MINUTE : 10 * MINUTE;
        expect(nextMove(run, undefined, limitMs)).toMatchObject({
          move: 'wait',
          step,
        });
        expect(afterRollback(run, undefined, limitMs + 1)).toEqual({
          move: 'end',
          state: expect.stringMatching(
            isForward ? /needs-person/ : /needs-person|stopped/,
          ),
          why: expect.stringMatching(/not (been )?visible/),
          rollbacks: isForward ? [] : rollbacks,
        });
      },
    );
  });

  it('gives up on a step that takes an hour', () => {
    atEach(
      it => it.isStarted,
      ({ run, late, type, isForward, rollbacks }) => {
        const next = afterRollback(run, late);
        // A step that is its own rollback is tried again.
        if (rollbacks.includes(type) && next.rollbacks.includes(type)) return;
        // The copy of a volume may take hours.
        if (type === 'stage-volumes') return;
        // The app is unchanged, so it may meet the condition of a wait.
        if (type === 'await' && next.move === 'pass') return;
        expect(next).toMatchObject({
          move: 'end',
          state: expect.stringMatching(
            isForward ? /needs-person/ : /needs-person|stopped/,
          ),
          rollbacks: isForward ? [] : rollbacks,
        });
      },
    );
  });

  it('does not count the time in which no backend worked on it', () => {
    atEach(
      it => it.isStarted,
      ({ run, late }) => {
        expect(nextMove(run, late, 0).why ?? '').not.toMatch(
          /timed out|outcome of/,
        );
      },
    );
  });
});
