import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { cache, root } from '../lib/paths.mjs';
import { freePort } from '../lib/ports.mjs';
import { findProcesses } from './findProcesses.mjs';

const READY = /^ready: (\S+) (\S+)$/;

/**
 * Runs `npm start` on free ports and resolves once it prints that it is ready.
 */
export async function npmStart(...args) {
  // Marks the environment of every process that this run starts.
  const mark = randomUUID();
  const port = await freePort();
  const backendPort = await freePort();
  const folder = join(cache, 'run', String(backendPort));
  const began = Date.now();
  const command = spawn(
    process.execPath,
    [
      join(root, 'scripts', 'run.js'),
      'start',
      '--no-open',
      `--port=${port}`,
      `--backend-port=${backendPort}`,
      ...args,
    ],
    {
      env: { ...process.env, START_TEST: mark },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const end = () => {
    command.kill('SIGKILL');
    for (const id of findProcesses(mark)) process.kill(id, 'SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  };
  const lines = [];
  try {
    // No timeout here: the command exits if one of its processes does.
    const [appUrl, backendUrl] = await new Promise((resolve, reject) => {
      createInterface({ input: command.stdout }).on('line', line => {
        lines.push(line);
        const ready = READY.exec(line);
        if (ready) resolve(ready.slice(1));
      });
      command.on('close', code => {
        const last = lines.slice(-40).join('\n');
        reject(new Error(`npm start ended with exit code ${code}:\n${last}`));
      });
    });
    return {
      port,
      backendPort,
      /** Where it keeps what it writes. */
      folder,
      appUrl,
      backendUrl,
      /** What it has printed so far. */
      lines,
      /** How long it took until it was ready. */
      seconds: (Date.now() - began) / 1000,
      processes: () => findProcesses(mark),
      /** Does what Ctrl-C does, and waits for the end. */
      interrupt: async () => {
        const closed = once(command, 'close');
        // A process that has already exited emits no further `close`.
        if (command.kill('SIGINT')) await closed;
      },
      /** Kills all processes of the run and deletes its folder. */
      end,
    };
  } catch (error) {
    end();
    throw error;
  }
}
