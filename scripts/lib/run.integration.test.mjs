import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { run } from './run.mjs';

const RUN = new URL('./run.mjs', import.meta.url).href;

/** Runs one program, and would go on with the next. */
const PARENT = `
  import { run } from ${JSON.stringify(RUN)};
  await run('sh', ['-c', 'echo first; sleep 300']);
  console.log('next');
`;

test('answers the exit code and what was printed', async () => {
  const script = 'echo one; echo two >&2; exit 3';
  const { code, output } = await run('sh', ['-c', script], { quiet: true });
  assert.equal(code, 3);
  assert.deepEqual(output.trim().split('\n').sort(), ['one', 'two']);
});

test('what would come next does not begin after a Ctrl-C', async () => {
  const parent = spawn(process.execPath, ['--input-type=module', '-e', PARENT]);
  let output = '';
  parent.stdout.setEncoding('utf8').on('data', text => {
    output += text;
  });
  await once(parent.stdout, 'data');
  parent.kill('SIGINT');
  const [code] = await once(parent, 'close');
  assert.equal(code, 130);
  assert.equal(output, 'first\n');
});
