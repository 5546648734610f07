const { readFileSync } = require('node:fs');

/** Model checks, and runs of all scenarios on the practice cluster. */
const SLOW_PATHS = [
  /\/repair\/model\//,
  /\/(scenarios|likeness|determinism)\.test\./,
  /\/practice-cluster\/src\/programs\/consul\//,
];

/** A file that gives its tests this much time expects them to be slow. */
const SLOW_TIMEOUT_MS = 120_000;

/** Components, and whole packages that run a backend, an app or a simulated cluster. */
const INTEGRATION_PATHS = [
  /\.tsx$/,
  /\/packages\/(app|backend|practice-cluster)\/src\//,
];

/** Imports that start a backend, a database, a simulated cluster or a process. */
const INTEGRATION_IMPORTS =
  /from '[^']*(backend-test-utils|practice-cluster|child_process|__testUtils__\/(start\w+|\w*(Rig|Stage|Harness|Driver)))'/;

/** The largest time limit that a file sets with `jest.setTimeout`, or 0. */
function timeoutOf(source) {
  const calls = source.matchAll(/^\s*jest\.setTimeout\(([\d_ *]+)\)/gm);
  const limits = Array.from(calls, ([, product]) =>
    product
      .replaceAll('_', '')
      .split('*')
      .reduce((result, factor) => result * Number(factor), 1),
  );
  return Math.max(0, ...limits);
}

/**
 * Classifies a test file as `quick`, `standard` or `slow` by what it does, so a
 * new file gets a tier without being listed anywhere.
 */
function tierOf(path, source) {
  const timeout = timeoutOf(source);
  const isSlow =
    timeout >= SLOW_TIMEOUT_MS ||
    SLOW_PATHS.some(pattern => pattern.test(path)) ||
    /from '[^']*\/npmStart\.mjs'/.test(source);
  if (isSlow) return 'slow';
  const isIntegration =
    timeout > 0 ||
    INTEGRATION_PATHS.some(pattern => pattern.test(path)) ||
    INTEGRATION_IMPORTS.test(source);
  return isIntegration ? 'standard' : 'quick';
}

/** The test files that a tier runs. `standard`, which is `npm test`, includes `quick`. */
function selectTests(tier, paths) {
  if (!['quick', 'standard', 'slow'].includes(tier)) {
    throw new Error(`Unknown tier "${tier}". Use quick, standard or slow.`);
  }
  return paths.filter(path => {
    const own = tierOf(path, readFileSync(path, 'utf8'));
    return own === tier || (tier === 'standard' && own === 'quick');
  });
}

module.exports = { selectTests, tierOf };
