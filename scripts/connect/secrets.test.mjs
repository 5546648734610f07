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
  'KEY=a#b',
  'KEY=#a',
  'KEY= # to do',
  'KEY=a\nKEY=\nOTHER=b',
  'KEY=a;\n# KEY=b',
  'KEY=a\\ b"c\\"\\d"\\\ne',
  'KEY="a\nKEY=b"',
  'OTHER=a\nKEY="$OTHER"-$OTHER',
]) {
  test(`reads ${JSON.stringify(text)} as the shell does`, () => {
    const value = read(text) ?? '';
    const script = '. "$0"; printf %s "$KEY"';
    assert.equal(value, String(execFileSync('sh', ['-c', script, file])));
  });
}

test('refuses a key that refers to an unset variable', () => {
  assert.throws(
    () => read('STATEFUL_APPS_AGE_KEY=$FROM_VAULT'),
    /FROM_VAULT, which is not set/,
  );
});

test('refuses a variable that does not start its line, except in a comment or a value', () => {
  for (const start of ['A=1;', 'export A="#1"', 'readonly'])
    assert.throws(
      () => read(`${start} STATEFUL_APPS_AGE_KEY=a`),
      /STATEFUL_APPS_AGE_KEY in .* follows other text/,
    );
  assert.equal(read('KEY=a # STATEFUL_APPS_A=b\nB=" STATEFUL_APPS_A=c"'), 'a');
});

test('tolerates what an editor adds', () => {
  assert.equal(read('\uFEFFKEY = a\r\n'), 'a');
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
