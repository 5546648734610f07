// Generates the types of the HTTP API from the backend's openapi.yaml.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import openapiTS, { astToString } from 'openapi-typescript';
import { parse } from 'yaml';
import { root } from '../lib/paths.mjs';

const SPEC = 'plugins/stateful-apps-backend/src/schema/openapi.yaml';

export const OUTPUT = join(
  root,
  'plugins/stateful-apps-common/src/api/generated/openapi.ts',
);

/** The bodies whose type is not the -common type with the name of their schema. */
const BODY_TYPES = {
  // These two types also allow the default values that the backend omits, so
  // only tests can compare responses with their schemas.
  AppView: 'SentAppView',
  AppStreamMessage: 'SentAppStreamMessage',
  Bytes: 'Blob',
  DeletionChoices: "Omit<model.DeleteAppRequest, 'ref'>",
};

const BODY_SCHEMA =
  /(?<="[a-z]+\/[a-z-]+": )components\["schemas"\]\["(\w+)"\]/g;

/** Callers get -common's own types, and the compiler checks these against the schemas. */
function bodyType(schema, name) {
  if (name === 'Error') return schema;
  return BODY_TYPES[name] ?? `Conforming<model.${name}, ${schema}>`;
}

/** Returns the content that the generated file must have. */
export async function generate() {
  const spec = parse(readFileSync(join(root, SPEC), 'utf8'));
  const ast = await openapiTS(spec, { emptyObjectsUnknown: true });
  const types = astToString(ast, { formatOptions: { removeComments: true } })
    // Drop the placeholders for unused methods and parameter kinds.
    .replace(/^ *\w+\?: never;\n/gm, '')
    .replace(BODY_SCHEMA, bodyType);
  return `// Generated from ${SPEC}.
// Do not edit. Run \`yarn openapi:generate\`.
/* eslint-disable */
import type { SentAppView } from '../../assess/sentView';
import type * as model from '../../model';
import type { Conforming, SentAppStreamMessage } from '../bodyTypes';

${types}`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(OUTPUT, await generate());
}
