import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { generate } from './generate.mjs';
import { toOpenApi } from './modelSchemas.mjs';

test('the generated files match routes.yaml and the model', async () => {
  for (const [file, content] of Object.entries(await generate()))
    assert.ok(
      readFileSync(join(root, file), 'utf8') === content,
      `${file} is outdated. Run \`yarn openapi:generate\`.`,
    );
});

test('a field gets the constraints of its type, its name and its remarks', () => {
  const { properties } = toOpenApi({
    properties: {
      pods: { type: 'number' },
      rate: { type: 'number', remarks: '`type: number, minimum: 0`' },
      endedAt: { type: 'string' },
      text: { type: 'string', remarks: '`maxLength: 200`' },
      name: { type: 'string', remarks: '`kubectl` shows it.' },
    },
  });
  assert.deepEqual(properties, {
    pods: { $ref: '#/components/schemas/Count' },
    rate: { type: 'number', minimum: 0 },
    endedAt: { $ref: '#/components/schemas/Instant' },
    text: { type: 'string', maxLength: 200 },
    name: { type: 'string' },
  });
});
