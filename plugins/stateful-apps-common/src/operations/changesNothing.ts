/**
 * Repeats the steps with `change: 'none'`, so that the browser need not load the
 * definitions and their manifests. The engine's `STEPS.test.ts` keeps both equal.
 */
export const CHANGES_NOTHING = {
  'save-snapshot': true,
  'remove-rescue': true,
  'check-restore': true,
  'safety-backup': true,
  'take-backup': true,
  'check-image': true,
  'prove-image': true,
  await: true,
};
