const { default: Sequencer } = require('@jest/test-sequencer');

/**
 * Jest's order, grouped by package, because a restarted worker loses what it
 * has resolved and compiled. Packages with many files come last: their tests
 * are short and keep all workers busy until the end.
 */
module.exports = class PackageSequencer extends Sequencer {
  sort(tests) {
    const packages = Map.groupBy(super.sort(tests), test => test.context);
    return [...packages.values()].sort((a, b) => a.length - b.length).flat();
  }
};
