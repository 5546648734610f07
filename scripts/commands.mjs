async function loadTier(tier) {
  const { default: test } = await import('./commands/test.mjs');
  return { default: args => test(args, tier) };
}

/**
 * The commands of `node scripts/run.js`. `load` imports a module whose default
 * export takes the arguments and returns the exit code.
 */
export const commands = new Map([
  [
    'start',
    {
      summary:
        'start the app, the backend and the practice cluster for development',
      load: () => import('./commands/start.mjs'),
    },
  ],
  [
    'practice-cluster',
    {
      summary:
        'start only the simulated practice cluster and write a kubeconfig',
      load: () => import('./commands/practiceCluster.mjs'),
    },
  ],
  [
    'serve',
    {
      summary: 'serve the built app with a practice cluster, for browser tests',
      load: () => import('./commands/serve.mjs'),
    },
  ],
  [
    'test',
    {
      summary: 'run type checks, unit tests and the main flows',
      load: () => import('./commands/test.mjs'),
    },
  ],
  [
    'test:quick',
    { summary: 'run the pure unit tests', load: () => loadTier('quick') },
  ],
  [
    'test:slow',
    {
      summary:
        'run lint, slow tests, PostgreSQL tests, builds and browser tests',
      load: () => loadTier('slow'),
    },
  ],
  [
    'test:cluster',
    {
      summary: 'test against a real cluster: --smoke or --full',
      load: () => import('./commands/testCluster.mjs'),
    },
  ],
  [
    'test:contract',
    {
      summary: 'compare the practice cluster with recordings of a real cluster',
      load: () => import('./commands/testContract.mjs'),
    },
  ],
  [
    'test:install',
    {
      summary: 'install the plugins in a new Backstage, and test them there',
      load: () => import('./commands/testInstall.mjs'),
    },
  ],
  [
    'bench',
    {
      summary: 'benchmark live status, or backups with "backup"',
      load: () => import('./commands/bench.mjs'),
    },
  ],
  [
    'pack',
    {
      summary: 'pack the plugins as tarballs to install in your own Backstage',
      load: () => import('./commands/pack.mjs'),
    },
  ],
  [
    'release',
    {
      summary: 'pack the plugins and publish them to the given --registry',
      load: () => import('./commands/release.mjs'),
    },
  ],
]);
