import {
  RepairNote,
  RepairRun,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';
import { RepairMove } from '@stateful-apps/backstage-plugin-common/internal';
import { isObstacle } from '../actions/errors';

/** The code of the note about an attempt that is repeated. */
export function retryCode(error: unknown): RepairNote['code'] {
  return isObstacle(error) ? 'obstacle' : 'retrying';
}

/**
 * Adds a note unless it repeats the last one. An obstacle keeps one note and
 * its first time, because its text can differ with every attempt.
 */
export function withNote(notes: RepairNote[], note: RepairNote): RepairNote[] {
  const last = notes.at(-1);
  if (!last || last.code !== note.code) return [...notes, note];
  if (last.text === note.text) return notes;
  return note.code === 'obstacle'
    ? [...notes.slice(0, -1), { ...note, at: last.at }]
    : [...notes, note];
}

/** Ends the obstacle that a step waited for, if there is one. */
export function withoutObstacle(notes: RepairNote[], at: string): RepairNote[] {
  return notes.at(-1)?.code === 'obstacle'
    ? [
        ...notes,
        {
          at,
          text: 'The obstacle is no longer reported.',
          code: 'obstacle-gone',
        },
      ]
    : notes;
}

/** A step during a wait; `undefined` if it is unchanged. Only `await` and `verify` steps count as started while they wait. */
export function asWaiting(
  run: RepairRun,
  move: Extract<RepairMove, { move: 'wait' }>,
  at: string,
): RepairStepRun | undefined {
  const { action } = run.plan.steps[move.step];
  const isWaiting = action?.type === 'await' || action?.type === 'verify';
  const before = run.steps[move.step];
  const { startedAt = isWaiting ? at : undefined } = before;
  // A wait of hours keeps one note, however often a failed probe interrupts it.
  const isResumed =
    move.isOpenEnded && before.notes.at(-1)?.code === 'obstacle-gone';
  const earlier = isResumed ? before.notes.slice(0, -1) : before.notes;
  const notes = move.isObstacle
    ? withNote(earlier, { at, text: move.why, code: 'obstacle' })
    : withoutObstacle(before.notes, at);
  return startedAt !== before.startedAt || notes !== before.notes
    ? { ...before, startedAt, notes }
    : undefined;
}

/** A step that is done without an action. */
export function asPassed(
  run: RepairRun,
  { step, found }: Extract<RepairMove, { move: 'pass' }>,
  at: string,
): RepairStepRun {
  const { startedAt = at, notes } = run.steps[step];
  return {
    startedAt,
    endedAt: at,
    outcome: 'done',
    notes: [...notes, { at, text: found }],
  };
}
