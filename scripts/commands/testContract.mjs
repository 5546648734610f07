import { root } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';

/**
 * Tests that check the practice cluster against recordings of a real cluster,
 * against Kubernetes clients, and through this plugin's API.
 */
const TESTS = [
  'packages/practice-cluster/src/(scenarios|http)/',
  'plugins/stateful-apps-backend/src/flows/scenarios.slow.test.ts',
  'plugins/stateful-apps-backend/src/apps/api.integration.test.ts',
];

/** Runs the contract tests. Arguments are passed to Jest. */
export default async function testContract(args) {
  const { code } = await run(
    'yarn',
    ['test:unit', '--maxWorkers=2', ...TESTS, ...args],
    { cwd: root, env: { ...process.env, CI: 'true' } },
  );
  return code;
}
