import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runWhenIdle } from './runWhenIdle.mjs';

const SESSION = '/proc/self/autogroup';

test('a program has the lowest priority, its arguments and its exit code', async () => {
  const script =
    'console.log(os.getPriority(), process.argv[1]); process.exitCode = 3';
  const { code, output } = await runWhenIdle(
    process.execPath,
    ['-e', script, 'two $words'],
    { quiet: true },
  );
  assert.deepEqual([code, output], [3, '19 two $words\n']);
});

test(
  'so has its session, and no other',
  { skip: !existsSync(SESSION) && 'only Linux has priorities of sessions' },
  async () => {
    const before = readFileSync(SESSION, 'utf8');
    const { output } = await runWhenIdle('cat', [SESSION], { quiet: true });
    assert.match(output, / nice 19$/m);
    assert.equal(readFileSync(SESSION, 'utf8'), before);
  },
);
