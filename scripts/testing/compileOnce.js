const { Script } = require('node:vm');

/** By file name. Test files share the compiled code, but each still runs every module anew. */
const scripts = new Map();
/** Transformed libraries. Jest would read each file again, only to find it unchanged. */
const libraries = new Map();

/** A shebang, or a sign of an ES module. */
const NEEDS_TRANSFORM = /^#!|\b(import|export)\b/;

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
        libraries.set(key, this.#transformLibrary(filename, options));
      return libraries.get(key);
    }

    /** Jest would hash CommonJS and copy it to its cache, although it runs as it is. */
    #transformLibrary(filename, options) {
      const source = this.readFile(filename);
      return /\.c?js$/.test(filename) && !NEEDS_TRANSFORM.test(source)
        ? source
        : super.transformFile(filename, options);
    }

    createScriptFromCode(source, filename) {
      const context = this._environment.getVmContext();
      if (!context || this.#countsOffsets) {
        return super.createScriptFromCode(source, filename);
      }
      const head = `(function (${this.constructInjectedModuleParameters()}) {\n`;
      let known = scripts.get(filename);
      if (known?.source !== source || known.head !== head) {
        // A dynamic import is bound to the test file for which it was compiled.
        if (/\bimport\s*\(/.test(source)) {
          return super.createScriptFromCode(source, filename);
        }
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
