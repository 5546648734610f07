import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { isRepeated, scriptGroupOf, selectTests, tierOf } from './tiers.js';

for (const [path, tier] of [
  ['/src/some.test.ts', 'quick'],
  ['/src/slow.test.ts', 'quick'],
  ['/some.slow.test.d/some.test.ts', 'quick'],
  ['/src/some.integration.test.ts', 'standard'],
  ['/src/Some.integration.test.tsx', 'standard'],
  ['/src/some.slow.test.ts', 'slow'],
  ['/scripts/some.slow.test.mjs', 'slow'],
  ['/packages/practice-cluster/src/some.test.ts', 'quick'],
  ['/packages/practice-cluster/src/some.integration.test.ts', 'slow'],
]) {
  test(`${path} is in the ${tier} tier`, () => {
    assert.equal(tierOf(path), tier);
  });
}

test('standard and slow run every test file, and share only database tests', () => {
  const folder = join(root, 'plugins', 'stateful-apps-backend', 'src');
  const all = readdirSync(folder, { recursive: true })
    .filter(name => name.endsWith('.test.ts'))
    .map(name => join(folder, name));
  const [quick, standard, slow] = ['quick', 'standard', 'slow'].map(tier =>
    selectTests(tier, all),
  );
  assert.deepEqual(new Set([...standard, ...slow]), new Set(all));
  const shared = slow.filter(file => standard.includes(file));
  assert.ok(shared.some(file => file.includes('released/formats')));
  assert.ok(!shared.some(file => file.includes('mainFlow')));
  assert.ok(quick.every(file => standard.includes(file)));
  assert.ok(quick.length > 0 && quick.length < standard.length);
  assert.ok(slow.length > 0);
});

test('an unknown tier is refused', () => {
  assert.throws(() => selectTests('fast', []), /Unknown tier "fast"/);
});

test('the slow tier counts its own files, and the PostgreSQL tests of others', () => {
  assert.ok(isRepeated('a.integration.test.ts', 'opens SQLITE_3'));
  assert.ok(!isRepeated('a.integration.test.ts', 'opens POSTGRES_17'));
  assert.ok(!isRepeated('a.slow.test.ts', 'opens SQLITE_3'));
});

test("each of the scripts' tests is in one group", () => {
  assert.deepEqual(
    ['released/a', 'a', 'a.integration', 'a.slow'].map(it =>
      scriptGroupOf(`/scripts/${it}.test.mjs`),
    ),
    ['released', 'standard', 'standard', 'slow'],
  );
});
