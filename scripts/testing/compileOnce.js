const { Script } = require('node:vm');

/** By file name. Test files share the compiled code, but each still runs every module anew. */
const scripts = new Map();
/** Transformed libraries. Jest would read each file again, only to find it unchanged. */
const libraries = new Map();

/**
 * Extends a Jest runtime so that a worker compiles each module once, instead of
 * once for each test file that loads it. The methods are private to Jest, so
 * `jestConfig.integration.test.mjs` checks that Jest still calls them.
 */
module.exports = Runtime =>
  class extends Runtime {
    #countsOffsets = false;

    /** V8 reports coverage by offset, which the wrapper below would shift. */
    collectV8Coverage() {
      this.#countsOffsets = true;
      return super.collectV8Coverage();
    }

    transformFile(filename, options) {
      if (options?.isInternalModule || !filename.includes('/node_modules/'))
        return super.transformFile(filename, options);
      // Backstage derives a project's ID from its transforms.
      const key = `${this._config.id} ${filename}`;
      if (!libraries.has(key))
        libraries.set(key, super.transformFile(filename, options));
      return libraries.get(key);
    }

    createScriptFromCode(source, filename) {
      const context = this._environment.getVmContext();
      // A dynamic import is bound to the test file for which it was compiled.
      if (!context || this.#countsOffsets || /\bimport\s*\(/.test(source)) {
        return super.createScriptFromCode(source, filename);
      }
      const head = `(function (${this.constructInjectedModuleParameters()}) {\n`;
      let known = scripts.get(filename);
      if (known?.source !== source || known.head !== head) {
        try {
          const script = new Script(`${head}${source}\n})`, {
            filename,
            lineOffset: -1,
          });
          known = { head, source, script };
        } catch {
          // Jest accepts a shebang, and explains a syntax error.
          return super.createScriptFromCode(source, filename);
        }
        scripts.set(filename, known);
      }
      return known.script.runInContext(context);
    }
  };
