const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

/** Of the language itself; no test puts another one in their place, as fake timers do with Date. */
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
 * Jest's environment for Node.js, in which built-ins are found as fast as
 * outside of it. There each mention of a global goes through a proxy, which
 * simulated clusters spend much of their time in; a constant is found before that.
 * Jest's `sandboxInjectedGlobals` breaks modules that declare one of these names.
 */
module.exports = class NodeEnvironment extends TestEnvironment {
  constructor(config, context) {
    super(config, context);
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.getVmContext());
  }
};
