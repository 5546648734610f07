// Generates the complete OpenAPI document, and from it the types of the HTTP API.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import openapiTS, { astToString } from 'openapi-typescript';
import { parse, stringify } from 'yaml';
import { root } from '../lib/paths.mjs';
import { withModelSchemas } from './modelSchemas.mjs';
import { queryParameters, requestTypeFile } from './operations.mjs';

const ROUTES = 'plugins/stateful-apps-backend/src/schema/routes.yaml';
const SPEC = 'plugins/stateful-apps-backend/src/schema/generated/openapi.yaml';
const TYPES = 'plugins/stateful-apps-common/src/api/generated/openapi.ts';
const REQUEST =
  'plugins/stateful-apps-common/src/model/generated/repairRequest.ts';

/** The bodies whose type is not the -common type with the name of their schema. */
const BODY_TYPES = {
  // These two types also allow the default values that the backend omits, so
  // only tests can compare responses with their schemas.
  AppView: 'SentAppView',
  AppStreamMessage: 'SentAppStreamMessage',
  Bytes: 'Blob',
};

/** Quotes `yes` and `no`, which parsers of YAML 1.1 would read as booleans. */
const YAML_OPTIONS = { compat: 'yaml-1.1', aliasDuplicateObjects: false };

const BODY_SCHEMA =
  /(?<="[a-z]+\/[a-z-]+": )components\["schemas"\]\["(\w+)"\]/g;

/** Callers get -common's own types, and the compiler checks these against the schemas. */
function bodyType(schema, name) {
  if (name === 'Error') return schema;
  return BODY_TYPES[name] ?? `Conforming<model.${name}, ${schema}>`;
}

function specFile(spec) {
  return `# Generated from routes.yaml and the types in -common's model folder.
# Do not edit. Run \`yarn openapi:generate\`.
${stringify(spec, YAML_OPTIONS)}`;
}

async function typesFile(spec) {
  const ast = await openapiTS(spec, { emptyObjectsUnknown: true });
  const types = astToString(ast, { formatOptions: { removeComments: true } })
    // Drop the placeholders for unused methods and parameter kinds.
    .replace(/^ *\w+\?: never;\n/gm, '')
    .replace(BODY_SCHEMA, bodyType);
  return `// Generated from ${SPEC}.
// Do not edit. Run \`yarn openapi:generate\`.
/* eslint-disable */
import type { SentAppView } from '../../views/sentView';
import type * as model from '../../model';
import type { Conforming, SentAppStreamMessage } from '../bodyTypes';

${types}`;
}

/** Returns the content that each generated file must have. */
export async function generate() {
  const routes = parse(readFileSync(join(root, ROUTES), 'utf8'));
  routes.paths[
    '/apps/{cluster}/{namespace}/{name}/repair-plan'
  ].get.parameters.push(...queryParameters());
  const spec = withModelSchemas(routes);
  return {
    [REQUEST]: requestTypeFile(),
    [SPEC]: specFile(spec),
    [TYPES]: await typesFile(spec),
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  // The schemas are derived from this file.
  writeFileSync(join(root, REQUEST), requestTypeFile());
  for (const [file, content] of Object.entries(await generate()))
    writeFileSync(join(root, file), content);
}
