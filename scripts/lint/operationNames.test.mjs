import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { ESLint, Linter } from 'eslint';
import { root } from '../lib/paths.mjs';
import selectors from './operationNames.js';

const refusals = code =>
  new Linter().verify(code, {
    parserOptions: { ecmaVersion: 2022 },
    rules: { 'no-restricted-syntax': ['error', ...selectors] },
  }).length;

for (const [code, expected] of [
  ["request.repair === 'scale'", 1],
  ["'scale' !== run?.request.repair", 1],
  ["repair === 'scale'", 1],
  ["['scale', 'update'].includes(request.repair)", 1],
  ["switch (request.repair) { case 'scale': }", 1],
  ['request.repair === other.repair', 0],
  ["plan({ repair: 'scale' })", 0],
  ["operationOf(request).data === 'kept'", 0],
])
  test(`${expected ? 'refuses' : 'accepts'} ${code}`, () =>
    assert.equal(refusals(code), expected));

test('applies to each package that handles requests', async () => {
  const eslint = new ESLint({ cwd: root });
  for (const name of [
    'stateful-apps',
    'stateful-apps-backend',
    'stateful-apps-common',
    'stateful-apps-engine',
    'stateful-apps-node',
    'scaffolder-backend-module-stateful-apps',
  ]) {
    const { rules } = await eslint.calculateConfigForFile(
      join(root, 'plugins', name, 'src/any.ts'),
    );
    assert.deepEqual(
      rules['no-restricted-syntax'].slice(-selectors.length),
      selectors,
    );
  }
});
