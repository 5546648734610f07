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

test('remarks narrow a number and the items of a list', () => {
  const { properties } = toOpenApi({
    properties: {
      replicas: { type: 'number', remarks: '`maximum: 100`' },
      keys: {
        type: 'array',
        items: { type: 'string' },
        remarks: '`items: { minLength: 1 }`',
      },
    },
  });
  assert.deepEqual(properties, {
    replicas: { type: 'integer', minimum: 0, maximum: 100 },
    keys: { type: 'array', items: { type: 'string', minLength: 1 } },
  });
});

test('a field that the backend omits is optional, and sentAt is required', () => {
  const { properties, required } = toOpenApi({
    required: ['name'],
    properties: {
      name: { type: 'string', remarks: '`omitted: if empty`' },
      sentAt: { type: 'string' },
    },
  });
  assert.deepEqual(required, ['sentAt']);
  assert.equal(properties.name.description, 'Omitted if empty.');
});

test('the comment of a discriminator describes its alternative', () => {
  const type = { const: 'gone', description: 'The stream ends.' };
  assert.deepEqual(toOpenApi({ anyOf: [{ properties: { type } }] }), {
    oneOf: [
      {
        description: 'The stream ends.',
        properties: { type: { const: 'gone' } },
      },
    ],
  });
});
