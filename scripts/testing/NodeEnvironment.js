const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

// Jest gives a worker 500 ms to exit, too little to free a large heap in order.
// An open socket prevents this event, so Jest still reports that leak.
if (process.send) process.once('beforeExit', () => process.exit());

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
   * Timers end with their test file, as in jsdom. A stopped Backstage leaves
   * those of its SQLite pools and scaffolder tasks, which would keep the worker
   * running and the file's modules in memory.
   *
   * @type {WeakRef<NodeJS.Timeout>[] | undefined} `undefined` after teardown.
   */
  #timers = [];

  constructor(config, context) {
    super(config, context);
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.getVmContext());
    for (const name of ['setTimeout', 'setInterval']) {
      this.global[name] = new Proxy(globalThis[name], {
        apply: (start, _, args) => {
          const timer = start(...args);
          if (this.#timers) this.#timers.push(new WeakRef(timer));
          else clearTimeout(timer);
          return timer;
        },
      });
    }
  }

  teardown() {
    for (const timer of this.#timers ?? []) clearTimeout(timer.deref());
    this.#timers = undefined;
    return super.teardown();
  }
};
