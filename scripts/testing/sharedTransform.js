const { readFileSync } = require('node:fs');
const { join, sep } = require('node:path');

const root = join(__dirname, '..', '..');
const ownText = readFileSync(__filename, 'utf8');

const isLibrary = file => file.includes(`${sep}node_modules${sep}`);

/**
 * Wraps the transformer at `path` so that all packages share its cache. Jest's
 * cache key includes a package's whole configuration, so each package would
 * transform the same thousands of files again.
 */
exports.createTransformer = ({ path, options }) => {
  const { createTransformer } = require(path);
  const forLibraries = createTransformer({
    ...options,
    // A library's import is evaluated at its first use. Otherwise, each
    // frontend test would load all of Backstage's components.
    module: { ...options.module, lazy: { patterns: ['.*'] } },
    sourceMaps: true,
  });
  // With a separate source map, coverage reports the lines of the compiled code.
  const forProject = createTransformer({ ...options, sourceMaps: 'inline' });
  return {
    process(source, file, jest) {
      if (!isLibrary(file)) return forProject.process(source, file, jest);
      // A source map contains the checkout's path. Without it, checkouts can
      // share a cached library.
      return { code: forLibraries.process(source, file, jest).code };
    },
    getCacheKey: (source, file, jest) =>
      forProject.getCacheKey(source, file, {
        ...jest,
        config: { ...jest.config, rootDir: root },
        configString: isLibrary(file) ? ownText : ownText + root,
      }),
  };
};
