const testing = name => require.resolve(`./scripts/testing/${name}`);

/** These run as they are. A transform makes them strict, which breaks cssom. */
const JSDOM_PARTS = '/node_modules/(@acemir|@asamuzakjp|css-tree|cssstyle)/';

function shareTransforms(transform) {
  return Object.fromEntries(
    Object.entries(transform).map(([files, each]) => {
      if (!Array.isArray(each)) return [files, each];
      const [path, options] = each;
      return [files, [testing('sharedTransform'), { path, options }]];
    }),
  );
}

function speedUp(project) {
  const isBrowser = project.testEnvironment.includes('jsdom');
  const [, cssStub] = Object.entries(project.moduleNameMapper).find(([files]) =>
    new RegExp(files).test('any.css'),
  );
  return {
    ...project,
    transform: shareTransforms(project.transform),
    transformIgnorePatterns: [...project.transformIgnorePatterns, JSDOM_PARTS],
    moduleNameMapper: {
      ...project.moduleNameMapper,
      // Backstage UI injects these styles, and each role query would match them all.
      '\\.module\\.css\\.esm\\.js$': cssStub,
    },
    setupFilesAfterEnv: [
      testing('failOnWarnings'),
      ...project.setupFilesAfterEnv,
    ],
    setupFiles: [...(project.setupFiles ?? []), testing('seedProperties')],
    runtime: testing(isBrowser ? 'BrowserRuntime' : 'NodeRuntime'),
  };
}

/** Backstage's configuration for all packages, with less to load and to transform. */
module.exports = async () => {
  const config = await require('@backstage/cli/config/jest');
  return {
    ...config,
    projects: config.projects.map(speedUp),
    ...(process.env.TEST_TIER && { filter: testing('tierFilter') }),
    testSequencer: testing('PackageSequencer'),
    // Jest's five seconds are soon over for a worker that shares its core.
    testTimeout: 30_000,
  };
};
