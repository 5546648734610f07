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
  const transformer = require(path).createTransformer({
    ...options,
    sourceMaps: true,
  });
  return {
    process(source, file, jest) {
      const { code, map } = transformer.process(source, file, jest);
      // A source map contains the checkout's path. Without it, checkouts can
      // share a cached library.
      return isLibrary(file) ? { code } : { code, map };
    },
    getCacheKey: (source, file, jest) =>
      transformer.getCacheKey(source, file, {
        ...jest,
        config: { ...jest.config, rootDir: root },
        configString: isLibrary(file) ? ownText : ownText + root,
      }),
  };
};
