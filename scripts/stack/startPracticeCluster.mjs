import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isStopping, startChild } from '../lib/children.mjs';
import { root } from '../lib/paths.mjs';
import { Problem } from '../lib/Problem.mjs';
import { showOutput } from '../lib/showOutput.mjs';
import { typeScriptArguments } from '../lib/typeScriptArguments.mjs';

const LIMIT_MS = 120_000;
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
  const url = await new Promise((resolve, reject) => {
    const timer = setTimeout(
      () =>
        reject(
          new Problem(
            `The practice cluster was not ready within ${
              LIMIT_MS / 1000
            } seconds. See the output above.`,
          ),
        ),
      LIMIT_MS,
    );
    showOutput(child, 'cluster', line => {
      const ready = READY.exec(line);
      if (ready) {
        clearTimeout(timer);
        resolve(ready[1]);
      }
      // The calling command prints these itself.
      return !ready && !line.startsWith('export KUBECONFIG=');
    });
    child.on('close', code => {
      clearTimeout(timer);
      if (isStopping()) return;
      reject(
        new Problem(
          `The practice cluster stopped with exit code ${code}. See the output above.`,
        ),
      );
    });
  });
  const tokens = JSON.parse(readFileSync(tokensFile, 'utf8'));
  return { child, url, kubeconfig, tokens };
}
