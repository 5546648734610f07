import { spawn } from 'node:child_process';
import { whenParentEnds } from './whenParentEnds.mjs';

/**
 * Reruns this command with another Node.js, forwards signals, and returns its
 * exit code.
 */
export function reRun(node) {
  return new Promise((resolve, reject) => {
    const child = spawn(node, process.argv.slice(1), { stdio: 'inherit' });
    for (const signal of ['SIGTERM', 'SIGHUP']) {
      process.on(signal, () => child.kill(signal));
    }
    // The terminal sends SIGINT to both processes, so wait for the child to
    // exit.
    process.on('SIGINT', () => {});
    whenParentEnds(() => child.kill('SIGTERM'));
    child.on('error', reject);
    child.on('close', (code, signal) => resolve(code ?? (signal ? 1 : 0)));
  });
}
