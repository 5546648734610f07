import { root } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';

/**
 * Tests that hold the practice cluster to what it stands in for: recordings of
 * a real cluster, the Kubernetes API with its own clients, and what our API
 * says of both.
 */
const TESTS = [
  'packages/practice-cluster/src/(scenarios|http)/',
  'plugins/stateful-apps-backend/src/scenarios.test.ts',
  'plugins/stateful-apps-backend/src/apps/api.test.ts',
];

/** The practice cluster against what was recorded from a real one, and against the APIs; arguments are Jest's. */
export default async function testContract(args) {
  const { code } = await run(
    'yarn',
    ['test:unit', '--maxWorkers=2', ...TESTS, ...args],
    { cwd: root, env: { ...process.env, CI: 'true' } },
  );
  return code;
}
