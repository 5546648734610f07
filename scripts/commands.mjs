async function loadTier(tier) {
  const { default: test } = await import('./commands/test.mjs');
  return { default: args => test(args, tier) };
}

/**
 * What `node scripts/run.js` can do. `load` brings a module whose default
 * export takes the arguments and answers the exit code.
 */
export const commands = new Map([
  [
    'start',
    {
      summary: 'app, backend and practice cluster, for looking and developing',
      load: () => import('./commands/start.mjs'),
    },
  ],
  [
    'practice-cluster',
    {
      summary: 'the practice cluster alone, with a kubeconfig',
      load: () => import('./commands/practiceCluster.mjs'),
    },
  ],
  [
    'serve',
    {
      summary: 'the built app, its backend and a practice cluster, for tests',
      load: () => import('./commands/serve.mjs'),
    },
  ],
  [
    'test',
    {
      summary: 'types, lint, unit and integration tests, main browser flows',
      load: () => import('./commands/test.mjs'),
    },
  ],
  [
    'test:quick',
    { summary: 'the pure unit tests', load: () => loadTier('quick') },
  ],
  [
    'test:slow',
    {
      summary: 'model checks, all scenarios and the remaining browser tests',
      load: () => loadTier('slow'),
    },
  ],
  [
    'test:cluster',
    {
      summary: 'the API against the tools of a real cluster: --smoke or --full',
      load: () => import('./commands/testCluster.mjs'),
    },
  ],
  [
    'test:contract',
    {
      summary: 'the practice cluster against recordings of a real one',
      load: () => import('./commands/testContract.mjs'),
    },
  ],
  [
    'bench',
    {
      summary: 'the benchmark of live status; with "backup", that of backups',
      load: () => import('./commands/bench.mjs'),
    },
  ],
  [
    'pack',
    {
      summary: 'the published packages as files, for a Backstage of your own',
      load: () => import('./commands/pack.mjs'),
    },
  ],
]);
