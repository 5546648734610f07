import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';

// The children inherit the pipe, so it closes only when they are gone too.
const PARENT = `
  import { startChild } from '${import.meta.resolve('../lib/children.mjs')}';
  import { stopIfKilled } from '${import.meta.resolve('./stopIfKilled.mjs')}';
  stopIfKilled([1, 2].map(() => startChild('sleep', ['60'], { stdio: 'inherit' })));
  console.log('started');
`;

test(
  'children end with a parent that gets SIGKILL',
  { timeout: 30_000 },
  async () => {
    const parent = spawn(process.execPath, [
      '--input-type=module',
      '-e',
      PARENT,
    ]);
    await once(parent.stdout, 'data');
    parent.kill('SIGKILL');
    await once(parent, 'close');
  },
);
