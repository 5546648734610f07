import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startChild } from '../lib/children.mjs';
import { root } from '../lib/paths.mjs';
import { showOutput } from '../lib/showOutput.mjs';
import { typeScriptArguments } from '../lib/typeScriptArguments.mjs';
import { waitFor } from '../lib/waitFor.mjs';
import { whileRunning } from './whileRunning.mjs';

const READY = /^practice-cluster: ready (\S+)$/;

/**
 * Starts the practice cluster and resolves once it is ready. Writes its
 * kubeconfig and tokens into `folder`. `options` are additional command-line
 * flags.
 */
export async function startPracticeCluster({ folder, port, options = [] }) {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const kubeconfig = join(folder, 'practice.kubeconfig');
  const tokensFile = join(folder, 'practice-tokens.json');
  const child = startChild(
    process.execPath,
    [
      ...typeScriptArguments(),
      join(root, 'packages/practice-cluster/src/bin/practice-cluster.ts'),
      `--kubeconfig=${kubeconfig}`,
      `--tokens=${tokensFile}`,
      `--port=${port}`,
      ...options,
    ],
    { cwd: root },
  );
  const announced = new Promise(resolve =>
    showOutput(child, 'cluster', line => {
      const ready = READY.exec(line);
      if (ready) resolve(ready[1]);
      // The calling command prints these itself.
      return !ready && !line.startsWith('export KUBECONFIG=');
    }),
  );
  const [url] = await waitFor({
    'the practice cluster': Promise.race([
      announced,
      whileRunning({ 'The practice cluster': child }),
    ]),
  });
  const tokens = JSON.parse(readFileSync(tokensFile, 'utf8'));
  return { child, url, kubeconfig, tokens };
}
