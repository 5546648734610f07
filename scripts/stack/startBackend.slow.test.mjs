import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { stopChild } from '../lib/children.mjs';
import { root } from '../lib/paths.mjs';
import { startBackend } from './startBackend.mjs';

test(
  'a backend that is killed counts as a crash, although its watcher lives',
  { timeout: 300_000 },
  async t => {
    const configFile = join(root, 'app-config.yaml');
    const watcher = startBackend({ configFile, watch: true, quiet: true });
    t.after(() => stopChild(watcher));
    let killed;
    createInterface({ input: watcher.stdout }).on('line', line => {
      const [, pid] = /^backend process (\d+)$/.exec(line) ?? [];
      if (pid) killed ??= process.kill(Number(pid), 'SIGKILL');
    });
    await once(watcher, 'crash');
    assert.deepEqual([killed, watcher.exitCode], [true, null]);
  },
);
