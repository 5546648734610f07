const { readFileSync } = require('node:fs');
const { join, sep } = require('node:path');

const root = join(__dirname, '..', '..');
const ownText = readFileSync(__filename, 'utf8');

const isLibrary = file => file.includes(`${sep}node_modules${sep}`);

/**
 * Wraps the transformer at `path`, so that all packages share what it has made.
 * Jest's key has a package's whole configuration in it: each of them would
 * transform the same thousands of files once more.
 */
exports.createTransformer = ({ path, options }) => {
  const transformer = require(path).createTransformer({
    ...options,
    sourceMaps: true,
  });
  return {
    process(source, file, jest) {
      const { code, map } = transformer.process(source, file, jest);
      // A map names its checkout; without one, a library is the same in each.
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
