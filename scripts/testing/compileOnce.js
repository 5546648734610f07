const { Script } = require('node:vm');

/** By file name. Test files share the compiled code, but each still runs every module anew. */
const scripts = new Map();
/** Transformed libraries. Jest would read each file again, only to find it unchanged. */
const libraries = new Map();

/** A shebang, or a sign of an ES module. */
const NEEDS_TRANSFORM = /^#!|\b(import|export)\b/;

/** Replaces a method with `wrapper`, which gets the original first. */
function wrap(object, name, wrapper) {
  object[name] = wrapper.bind(null, object[name].bind(object));
}

/**
 * Extends a Jest runtime so that a worker compiles each module once, instead of
 * once for each test file that loads it. The methods are private to Jest, so
 * `jestConfig.integration.test.mjs` checks that Jest still calls them.
 */
module.exports = Runtime =>
  class extends Runtime {
    #countsOffsets = false;

    constructor(...args) {
      super(...args);
      wrap(this.transformCache, 'transform', this.#transform.bind(this));
      wrap(this.executor, 'compile', this.#compile.bind(this));
      // Backstage's transform turns ES modules into CommonJS, so `require` must
      // not load the result as an ES module.
      this.cjsLoader.resolution = Object.create(this.cjsLoader.resolution, {
        shouldLoadAsEsm: { value: () => false },
      });
    }

    /** V8 reports coverage by offset, which the wrapper below would shift. */
    collectV8Coverage() {
      this.#countsOffsets = true;
      return super.collectV8Coverage();
    }

    #transform(transform, filename, options) {
      if (options?.isInternalModule || !filename.includes('/node_modules/'))
        return transform(filename, options);
      // Backstage derives a project's ID from its transforms.
      const key = `${this._config.id} ${filename}`;
      return libraries.getOrInsertComputed(key, () => {
        const source = this.fileCache.readFile(filename);
        // Jest would hash CommonJS and copy it to its cache, although it runs as it is.
        return /\.c?js$/.test(filename) && !NEEDS_TRANSFORM.test(source)
          ? source
          : transform(filename, options);
      });
    }

    #compile(compile, source, filename) {
      const context = this._environment.getVmContext();
      if (!context || this.#countsOffsets) return compile(source, filename);
      const head = `(function (${this.executor.injectedModuleParameters}) {\n`;
      let known = scripts.get(filename);
      if (known?.source !== source || known.head !== head) {
        // A dynamic import is bound to the test file for which it was compiled.
        if (/\bimport\s*\(/.test(source)) return compile(source, filename);
        try {
          const script = new Script(`${head}${source}\n})`, {
            filename,
            lineOffset: -1,
          });
          known = { head, source, script };
        } catch {
          // Jest accepts a shebang, and explains a syntax error.
          return compile(source, filename);
        }
        scripts.set(filename, known);
      }
      return known.script.runInContext(context);
    }
  };
