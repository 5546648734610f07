import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { stopAll } from '../lib/children.mjs';
import { firstRun } from './firstRun.mjs';

test('a start forgets the last practice cluster, and keeps the history of real ones', async t => {
  const folder = mkdtempSync(join(tmpdir(), 'first-run-'));
  t.after(async () => {
    await stopAll();
    rmSync(folder, { recursive: true, force: true });
  });
  const stored = ['practice-database', 'backups', 'database'];
  for (const name of stored)
    mkdirSync(join(folder, name, 'old'), { recursive: true });
  const { databaseFolder } = await firstRun(folder);
  assert.equal(databaseFolder, join(folder, 'practice-database'));
  assert.deepEqual(
    stored.filter(name => existsSync(join(folder, name, 'old'))),
    ['database'],
  );
});
