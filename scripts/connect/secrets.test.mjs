import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { readSecrets, SECRETS_FILE, withSecrets } from './secrets.mjs';

const root = mkdtempSync(join(tmpdir(), 'stateful-apps-secrets-'));
const file = join(root, SECRETS_FILE);
mkdirSync(dirname(file));
after(() => rmSync(root, { recursive: true }));

function read(text) {
  writeFileSync(file, text);
  return readSecrets(root).KEY;
}

for (const text of [
  'KEY=a+b/c= # rotated in May',
  'export KEY="a # b"\t# the "old" one',
  "OTHER=x # Anna's\nKEY='$a\\' # Bob's",
  'KEY= # to do',
  'KEY=a\nKEY=\nOTHER=b',
  'KEY=a\n# KEY=b',
  'KEY="a\nKEY=b"',
  "KEY=''",
  "KEY='a\\nb'",
]) {
  test(`reads ${JSON.stringify(text)} as the shell does`, () => {
    const value = read(text) ?? '';
    const script = '. "$0"; printf %s "$KEY"';
    assert.equal(value, String(execFileSync('sh', ['-c', script, file])));
  });
}

for (const line of [
  ...['canary#b', '#canary', 'canary;', 'canary\\ b', '"canary', 'canary b'],
  ...['$canary', '"${canary}"', '$(canary)', '`canary`', '~canary', ' canary'],
]
  .map(value => `STATEFUL_APPS_AGE_KEY=${value}`)
  .concat(
    ['A=1;', 'export A="#1"', 'readonly'].map(
      start => `${start} STATEFUL_APPS_AGE_KEY=canary`,
    ),
  )) {
  test(`refuses ${line}, and does not show the value`, () =>
    assert.throws(() => read(`B='1\n2'\n${line}\n`), {
      message: /^(?!.*canary)Line 3 .*STATEFUL_APPS_AGE_KEY.*NAME=value/,
    }));
}

test('takes no assignment from a comment or a value', () => {
  assert.equal(read('KEY=a # KEY=b\nB="\nKEY=c"'), 'a');
});

test('tolerates what an editor adds', () => {
  assert.equal(read('\uFEFFKEY=a\r\n\r\n# b\r\n'), 'a');
});

test('keeps comments when it sets values', () => {
  assert.equal(
    withSecrets('A="1" # same\nexport B=1 # old\nC= # empty', {
      A: '1',
      B: '2',
      C: '3',
      D: '4',
    }),
    'A="1" # same\nexport B=2 # old\nC=3 # empty\nD=4\n',
  );
});
