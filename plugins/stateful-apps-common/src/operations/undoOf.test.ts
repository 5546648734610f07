import { undoOf } from './undoOf';

const request = { repair: 'restore', backup: 'b', prefix: 'shop/' };
const plan = { steps: [{}, { isPointOfNoReturn: true }] };
const started = { startedAt: '2026-11-22T10:00:00Z', notes: [] };
const unchanged = { ...started, notes: [{ code: 'keys-unchanged' }] };

it.each([
  [true, { state: 'done' }],
  [true, { state: 'needs-person' }],
  [true, { state: 'stopped' }],
  [false, { state: 'stopped', isBackupRefused: true }],
  [false, { state: 'stopped', steps: [started, { notes: [] }] }],
  [false, { state: 'running' }],
  [false, { state: 'done', safetyBackup: undefined }],
  [false, { state: 'done', steps: [started, unchanged] }],
])('an undo is %s for %j', (hasUndo, more) => {
  const steps = [started, started];
  expect(undoOf({ request, plan, steps, safetyBackup: 's', ...more })).toEqual(
    hasUndo ? { ...request, backup: 's' } : undefined,
  );
});
