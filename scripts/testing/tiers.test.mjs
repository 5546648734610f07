import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { selectTests, tierOf } from './tiers.js';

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

test('standard and slow run every test file once, and standard includes quick', () => {
  const folder = join(root, 'plugins', 'stateful-apps-backend', 'src');
  const all = readdirSync(folder, { recursive: true })
    .filter(name => name.endsWith('.test.ts'))
    .map(name => join(folder, name));
  const [quick, standard, slow] = ['quick', 'standard', 'slow'].map(tier =>
    selectTests(tier, all),
  );
  assert.deepEqual([...standard, ...slow].sort(), all.sort());
  assert.ok(quick.every(file => standard.includes(file)));
  assert.ok(quick.length > 0 && quick.length < standard.length);
  assert.ok(slow.length > 0);
});

test('an unknown tier is refused', () => {
  assert.throws(() => selectTests('fast', []), /Unknown tier "fast"/);
});
