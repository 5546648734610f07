import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from './run.mjs';

const RUN_QUIETLY = new URL('./runQuietly.mjs', import.meta.url).href;

const PARENT = `
  import { runQuietly } from ${JSON.stringify(RUN_QUIETLY)};
  const args = ['-c', process.argv[1]];
  await runQuietly('sh', args, {}, 'It failed').catch(error =>
    console.log(error.message),
  );
`;

/** What is seen of a shell's script that is run quietly. */
async function seenOf(script) {
  const args = ['--input-type=module', '-e', PARENT, script];
  const { output } = await run(process.execPath, args, { quiet: true });
  return output;
}

test('what a program printed is shown only where it failed', async () => {
  assert.equal(await seenOf('echo one'), '');
  assert.equal(
    await seenOf('echo one; exit 3'),
    'one\nIt failed. See the output above.\n',
  );
});
