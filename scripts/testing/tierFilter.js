const { selectTests } = require('./tiers');

/** Jest's `filter`: keeps the test files of the tier in `TEST_TIER`. */
module.exports = async paths => ({
  filtered: selectTests(process.env.TEST_TIER, paths),
});
