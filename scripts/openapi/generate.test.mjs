import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { generate, OUTPUT } from './generate.mjs';

test('the generated API types match openapi.yaml', async () => {
  assert.ok(
    readFileSync(OUTPUT, 'utf8') === (await generate()),
    'The API types are outdated. Run `yarn openapi:generate`.',
  );
});
