import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkImports } from './checkImports.mjs';

function built(t, file, text) {
  const folder = mkdtempSync(join(tmpdir(), 'check-imports-'));
  t.after(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'dist/deep'), { recursive: true });
  writeFileSync(join(folder, 'dist/deep', file), text);
  return [{ folder, manifest: { name: 'ours', dependencies: { zod: '4' } } }];
}

test('accepts dependencies, their subpaths, and built-in and relative modules', t => {
  const text = ['zod/v3', 'node:fs', './other.js']
    .map(it => `require('${it}');`)
    .join('\n');
  assert.doesNotThrow(() => checkImports(built(t, 'a.cjs.js', text)));
});

for (const [file, text, path] of [
  [
    'a.cjs.js',
    "var e = require('@stateful-apps/engine/status');",
    '@stateful-apps/engine/status',
  ],
  ['a.esm.js', "const lazy = () => import('zod-extra');", 'zod-extra'],
  ['a.d.ts', "import { Change } from 'diff';", 'diff'],
]) {
  test(`refuses ${path} in ${file}`, t => {
    assert.throws(() => checkImports(built(t, file, text)), {
      message: `ours does not declare ${path}, which dist/deep/${file} imports.`,
    });
  });
}
