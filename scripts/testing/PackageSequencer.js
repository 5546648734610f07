const { default: Sequencer } = require('@jest/test-sequencer');

/**
 * Jest's order, but package by package: what a worker has resolved and compiled
 * for one is gone once it has been started anew. Packages with many files come
 * last, as theirs are the short ones that keep all workers busy until the end.
 */
module.exports = class PackageSequencer extends Sequencer {
  sort(tests) {
    const packages = Map.groupBy(super.sort(tests), test => test.context);
    return [...packages.values()].sort((a, b) => a.length - b.length).flat();
  }
};
