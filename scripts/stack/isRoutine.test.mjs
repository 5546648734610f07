import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createRoutineFilter } from './isRoutine.mjs';

const entry = (level, text) =>
  `\x1b[2m2027-01-02T10:00:00.000Z\x1b[22m \x1b[34mscaffolder\x1b[39m \x1b[32m${level}\x1b[39m ${text}`;

test('the terminal shows whole warnings and crashes, and no line of an info entry', () => {
  const isRoutine = createRoutineFilter();
  const shown = [
    [entry('info', 'Plan:')],
    ['  1. Delete the pod.'],
    ['TypeError: x is undefined', true],
    [entry('warn', 'Waiting:')],
    ['  for a leader'],
  ].map(([line, isStderr]) => !isRoutine(line, isStderr));
  assert.deepEqual(shown, [false, false, true, true, true]);
});
