const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

/**
 * Built-ins that no test replaces. `Date` is missing because fake timers
 * replace it.
 */
const BUILT_INS = [
  'Array',
  'Boolean',
  'Error',
  'Function',
  'JSON',
  'Map',
  'Math',
  'Number',
  'Object',
  'Promise',
  'Reflect',
  'RegExp',
  'Set',
  'String',
  'Symbol',
  'WeakMap',
];

/**
 * Jest's Node.js environment with fast access to built-ins. In Jest, every
 * access to a global goes through a proxy, which dominates the time of
 * simulated clusters; a constant bypasses it. Jest's `sandboxInjectedGlobals`
 * breaks modules that declare one of these names.
 */
module.exports = class NodeEnvironment extends TestEnvironment {
  /**
   * Backstage never closes a backend's SQLite pool. The pool's timer would keep
   * the worker running, and all modules of the test file in memory.
   */
  #poolTimers = [];

  constructor(config, context) {
    super(config, context);
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.getVmContext());
    this.global.setInterval = (...args) => {
      const timer = setInterval(...args);
      // Only Knex's pool, so that Jest still reports a timer that our code leaks.
      if (new Error().stack.includes('/node_modules/tarn/'))
        this.#poolTimers.push(timer);
      return timer;
    };
  }

  teardown() {
    this.#poolTimers.forEach(clearInterval);
    return super.teardown();
  }
};
