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
  constructor(config, context) {
    super(config, context);
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.getVmContext());
  }
};
