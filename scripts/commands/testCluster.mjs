import { join } from 'node:path';
import { findChromium } from '../checks/findChromium.mjs';
import { startPostgres } from '../checks/startPostgres.mjs';
import { root } from '../lib/paths.mjs';
import { runTypeScript } from '../lib/runTypeScript.mjs';

/**
 * Time to restore nodes and storage, and to delete what the run created in the
 * cluster.
 */
const PATIENCE_MS = 120_000;

/** Compares the API with `kubectl` and the `consul` CLI on a real cluster. */
export default async function testCluster(args) {
  const { executable } = await findChromium();
  if (executable) process.env.PLAYWRIGHT_CHROMIUM = executable;
  // Two backends share a database in the full run and in the stage `restarts`.
  const postgres = args.some(it => /^--full$|restarts/.test(it))
    ? await startPostgres()
    : undefined;
  Object.assign(process.env, postgres?.env);
  const code = await runTypeScript(
    join(root, 'e2e-tests', 'real-cluster', 'main.ts'),
    args,
    { patienceMs: PATIENCE_MS },
  );
  await postgres?.stop();
  return code;
}
