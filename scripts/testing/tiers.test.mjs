import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { selectTests, tierOf } from './tiers.js';

const FILE = '/plugins/some/src/some.test.ts';
const importing = name => `import { it } from '${name}';`;

for (const [what, path, source, tier] of [
  ['a pure function', FILE, importing('./some'), 'quick'],
  ['a fake', FILE, importing('./__testUtils__/FakeGateway'), 'quick'],
  ['a backend', FILE, importing('./__testUtils__/startPlugin'), 'standard'],
  ['a database', FILE, importing('@backstage/backend-test-utils'), 'standard'],
  ['a process', FILE, importing('node:child_process'), 'standard'],
  ['a component', `${FILE}x`, '', 'standard'],
  ['a limit of one minute', FILE, 'jest.setTimeout(60_000);', 'standard'],
  ['a limit of two minutes', FILE, 'jest.setTimeout(120_000);', 'slow'],
  ['a computed limit', FILE, 'jest.setTimeout(5 * 60_000);', 'slow'],
  ['a model check', '/src/repair/model/some.test.ts', '', 'slow'],
  ['all scenarios', '/src/scenarios.test.ts', '', 'slow'],
  ['npm start', FILE, importing('../npmStart.mjs'), 'slow'],
]) {
  test(`a test with ${what} is in the ${tier} tier`, () => {
    assert.equal(tierOf(path, source), tier);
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
