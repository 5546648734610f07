/**
 * A test file's tier, by its name: `*.slow.test.*` is `slow`,
 * `*.integration.test.*` is `standard`, and any other is `quick`. The
 * practice cluster's integration tests are `slow`.
 */
function tierOf(path) {
  if (/\.slow\.test\.\w+$/.test(path)) return 'slow';
  if (!/\.integration\.test\.\w+$/.test(path)) return 'quick';
  // The simulator is not shipped, and the plugins' tests in `npm test` exercise it.
  return /packages[\\/]practice-cluster[\\/]/.test(path) ? 'slow' : 'standard';
}

/** The test files that a tier runs. `standard`, which is `npm test`, includes `quick`. */
function selectTests(tier, paths) {
  if (!['quick', 'standard', 'slow'].includes(tier)) {
    throw new Error(`Unknown tier "${tier}". Use quick, standard or slow.`);
  }
  return paths.filter(path => {
    const own = tierOf(path);
    return own === tier || (tier === 'standard' && own === 'quick');
  });
}

module.exports = { selectTests, tierOf };
