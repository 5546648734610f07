const { readFileSync } = require('node:fs');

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

/**
 * The Jest files that a tier runs. `standard`, which is `npm test`, includes
 * `quick`. Only `slow` has PostgreSQL, so it repeats the database tests.
 */
function selectTests(tier, paths) {
  if (!['quick', 'standard', 'slow'].includes(tier)) {
    throw new Error(`Unknown tier "${tier}". Use quick, standard or slow.`);
  }
  return paths.filter(path => {
    const own = tierOf(path);
    if (own === tier) return true;
    return tier === 'slow'
      ? readFileSync(path, 'utf8').includes('eachSupportedId')
      : own === 'quick';
  });
}

/** Whether `npm test` also runs a test of the slow tier, by its file and full name. */
function isRepeated(path, name) {
  return tierOf(path) !== 'slow' && !name.includes('POSTGRES_');
}

/** The group of a script's test file. By default, `npm test` runs only `released`. */
function scriptGroupOf(path) {
  if (tierOf(path) === 'slow') return 'slow';
  return /scripts[\\/]released[\\/]/.test(path) ? 'released' : 'standard';
}

module.exports = { isRepeated, scriptGroupOf, selectTests, tierOf };
