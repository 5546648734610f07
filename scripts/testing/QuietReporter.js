const { DefaultReporter } = require('@jest/reporters');

/** Jest's reporter, which prints progress in tenths instead of each passing file. */
module.exports = class QuietReporter extends DefaultReporter {
  #ended = 0;

  onTestResult(test, result, all) {
    if (result.failureMessage || result.console) {
      super.onTestResult(test, result, all);
    } else {
      this.testFinished(test.context.config, result, all);
    }
    const total = all.numTotalTestSuites;
    const tenth = count => Math.floor((count * 10) / total);
    this.#ended += 1;
    if (tenth(this.#ended) > tenth(this.#ended - 1)) {
      this.log(`unit: ${this.#ended} of ${total} files`);
    }
  }
};
