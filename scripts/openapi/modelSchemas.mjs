// Derives OpenAPI schemas from the types in -common's model folder.
import { join } from 'node:path';
import { createGenerator } from 'ts-json-schema-generator';
import { parse } from 'yaml';
import { root } from '../lib/paths.mjs';

const TIMESTAMP_FIELD = /^(at|asOf|since)$|[a-z](At|Since)$/;

/**
 * Returns the document's schemas, and a generated one for each name that it
 * refers to but does not define.
 */
export function withModelSchemas(document) {
  const generator = createGenerator({
    tsconfig: join(root, 'scripts/openapi/tsconfig.json'),
    skipTypeCheck: true,
    extraTags: ['remarks'],
  });
  const schemas = { ...document.components.schemas };
  const definitions = {};
  const addMissing = part => {
    for (const name of referencesIn(part)) {
      if (schemas[name]) continue;
      if (!definitions[name])
        Object.assign(definitions, generator.createSchema(name).definitions);
      schemas[name] = toOpenApi(definitions[name]);
      addMissing(schemas[name]);
    }
  };
  addMissing(document);
  return schemas;
}

function referencesIn(part) {
  return (
    JSON.stringify(part).match(/(?<="#\/components\/schemas\/)[^"]+/g) ?? []
  );
}

function reference(name) {
  return { $ref: `#/components/schemas/${name}` };
}

/** Converts the generator's schema of a type, or of the named field. */
export function toOpenApi({ description, remarks, ...schema }, field = '') {
  const keywords = keywordsIn(remarks);
  const replacesType = keywords.type || keywords.$ref;
  return {
    ...(description && { description: withoutLinks(description) }),
    ...(!replacesType && convertType(schema, field)),
    ...keywords,
    ...(keywords.$ref && reference(keywords.$ref)),
  };
}

/** API Extractor rejects tags such as `@maxItems`, so keywords are a code span in `@remarks`. */
function keywordsIn(remarks = '') {
  const yaml = /^`([$\w]+: [^`]+)`/.exec(remarks)?.[1];
  return yaml ? parse(`{ ${yaml} }`) : {};
}

function withoutLinks(text) {
  return text.replace(/ ?{@link\s+(\S+?)\s*} ?/g, '`$1`');
}

function convertType(schema, field) {
  const { $ref, type, properties, additionalProperties, items, anyOf } = schema;
  if ($ref) return reference($ref.replace('#/definitions/', ''));
  // Client generators reject a Boolean constant.
  if (type === 'boolean') return { type };
  if ('const' in schema || schema.enum) return schema;
  if (type === 'number') return reference('Count');
  if (type === 'string' && TIMESTAMP_FIELD.test(field))
    return reference('Instant');

  const result = { ...schema };
  if (items) result.items = toOpenApi(items);
  if (anyOf) result.anyOf = anyOf.map(it => toOpenApi(it, field));
  if (additionalProperties)
    result.additionalProperties = toOpenApi(additionalProperties);
  if (properties)
    result.properties = Object.fromEntries(
      Object.entries(properties).map(([name, it]) => [
        name,
        toOpenApi(it, name),
      ]),
    );
  return result;
}
