import { defineConfig, devices } from '@playwright/test';

const ports = (process.env.E2E_PORTS ?? '7117,7118,7119').split(',');
const isRoot = process.getuid?.() === 0;

/**
 * These wait for their cluster most of the time, which leaves room for the
 * others. `states` is among them to shorten `pages`.
 */
const CHANGES =
  /(backups|drains|repair|schedule|sizes|states|volumes|whenAllAreLost)\.test\.ts$/;

/** These have two clusters with the same apps. */
const CLUSTERS = /clusters\.test\.ts$/;

const projects = [
  { name: 'pages', testIgnore: [CHANGES, CLUSTERS] },
  { name: 'changes', testMatch: CHANGES },
  { name: 'clusters', testMatch: CLUSTERS },
].map((project, at) => ({
  ...project,
  // One cluster stands behind its tests, and some of them disturb it.
  workers: 1,
  use: { baseURL: `http://localhost:${ports[at]}` },
}));

/**
 * Browser tests on the built app; each project has a backend and a practice
 * cluster of its own. Build the app before: `yarn build:all`.
 * `npm run test:slow` runs them all, and `npm test -- --only browser`
 * those tagged `@main`.
 */
export default defineConfig({
  testDir: 'e2e-tests/app',
  outputDir: '.cache/e2e-results',
  timeout: 90_000,
  expect: { timeout: 20_000 },
  projects,
  // Two of the three projects mostly wait for their cluster.
  workers: 3,
  forbidOnly: !!process.env.CI,
  reporter: [['list']],
  use: {
    ...devices['Desktop Chrome'],
    viewport: { width: 1440, height: 900 },
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath: process.env.PLAYWRIGHT_CHROMIUM || undefined,
      args: [
        '--disable-gpu',
        '--disable-quic',
        // A page is gone before optimized code has paid for its compiler.
        '--js-flags=--max-optimized-bytecode-size=0 --no-maglev --single-threaded-gc --min-semi-space-size=64 --max-semi-space-size=64',
        ...(isRoot ? ['--no-sandbox'] : []),
      ],
    },
  },
  webServer: projects.map(({ name, use: { baseURL } }, at) => ({
    command: `exec node scripts/run.js serve --name ${name} --port ${ports[at]}${name === 'clusters' ? ' --clusters prod,staging' : ''}`,
    url: `${baseURL}/.backstage/health/v1/readiness`,
    timeout: 300_000,
    reuseExistingServer: false,
    stdout: process.env.E2E_VERBOSE ? 'pipe' : 'ignore',
    gracefulShutdown: { signal: 'SIGTERM', timeout: 15_000 },
  })),
});
