import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

const SOURCE = 'plugins/one/src/feature';

/** Runs the check on a workspace with these files in one folder. */
function check(files) {
  using workspace = mkdtempDisposableSync(join(tmpdir(), 'cycles-'));
  for (const [name, text] of Object.entries(files)) {
    const file = join(workspace.path, SOURCE, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  const { status, stderr } = spawnSync(
    process.execPath,
    [join(import.meta.dirname, 'folderCycles.mjs')],
    { cwd: workspace.path, encoding: 'utf8' },
  );
  return { status, lines: stderr.replaceAll(`${SOURCE}/`, '').split('\n') };
}

const LAYERED = {
  'base.ts': '',
  'low/a.ts': "import { base } from '../base';",
  'high/b.tsx': "import { a } from '../low/a';",
  'high/deep/index.ts': '',
  'top.ts': "export * from './high/b';",
};

test('passes layered folders, whatever their tests import', () => {
  const { status } = check({
    ...LAYERED,
    'low/a.test.ts': "import { b } from '../high/b';",
    'low/__testUtils__/c.ts': "import { b } from '../../high/b';",
  });
  assert.equal(status, 0);
});

test('names a cycle of folders and its imports, also of types', () => {
  const { status, lines } = check({
    ...LAYERED,
    'low/c.ts': "import type { Deep } from '../high/deep';",
  });
  assert.equal(status, 1);
  assert.deepEqual(lines.slice(0, -2), [
    `Import cycle in ${SOURCE}: high → low → high`,
    '  high/b.tsx imports low/a.ts',
    '  low/c.ts imports high/deep/index.ts',
  ]);
});

test('finds a cycle through a file beside the folders', () => {
  const { lines } = check({
    ...LAYERED,
    'low/c.ts': "const load = () => import('../top');",
  });
  assert.match(lines[0], /: high → low → top\.ts → high$/);
});
