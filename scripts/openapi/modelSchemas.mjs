// Derives OpenAPI schemas from the types in -common's model folder.
import { join } from 'node:path';
import { createGenerator } from 'ts-json-schema-generator';
import { parse } from 'yaml';
import { root } from '../lib/paths.mjs';

const TIMESTAMP_FIELD = /^(at|asOf|since)$|[a-z](At|Since)$/;
const DISCRIMINATORS = ['type', 'repair', 'source'];

/** The schemas whose type has another name. */
const TYPE_NAMES = { Verdict: 'AppVerdict' };

/** Types without a schema of their own. One would rename a class in generated clients. */
const INLINED = new Set([
  'AdviceCounts',
  'ApartView',
  'AppAddress',
  'AppDescription',
  'AppOptions',
  'ClaimResizeView',
  'DeletedSetView',
  'DescriptionSource',
  'OperationView',
  'PersistenceOptions',
  'PodSecurity',
  'RepairKind',
  'RestoreRequest',
  'RoleView',
  'SiblingView',
  'TurnView',
]);

/**
 * Returns the document with a generated schema for each name that it refers to
 * but does not define.
 */
export function withModelSchemas(document) {
  const generator = createGenerator({
    tsconfig: join(root, 'scripts/openapi/tsconfig.json'),
    skipTypeCheck: true,
    extraTags: ['remarks'],
  });
  const definitions = {};
  const schemaOf = name => {
    const type = TYPE_NAMES[name] ?? name;
    if (!definitions[type])
      Object.assign(definitions, generator.createSchema(type).definitions);
    return toOpenApi(definitions[type]);
  };
  const inline = part =>
    JSON.parse(JSON.stringify(part), (_, value) => {
      const name = value?.$ref?.split('/').pop();
      if (!INLINED.has(name) && !value?.inline) return value;
      delete value.$ref;
      delete value.inline;
      return { ...inline(schemaOf(name)), ...value };
    });
  const result = inline(document);
  const { schemas } = result.components;
  const addMissing = part => {
    for (const name of referencesIn(part)) {
      if (schemas[name]) continue;
      schemas[name] = inline(schemaOf(name));
      addMissing(schemas[name]);
    }
  };
  addMissing(result);
  return result;
}

function referencesIn(part) {
  return (
    JSON.stringify(part).match(/(?<="#\/components\/schemas\/)[^"]+/g) ?? []
  );
}

function reference(type) {
  const name =
    Object.keys(TYPE_NAMES).find(it => TYPE_NAMES[it] === type) ?? type;
  return { $ref: `#/components/schemas/${name}` };
}

/** Converts the generator's schema of a type, or of the named field. */
export function toOpenApi({ description, remarks, ...schema }, field = '') {
  const { omitted, ...keywords } = keywordsIn(remarks);
  const text = [description, omitted && `Omitted ${omitted}.`]
    .filter(Boolean)
    .join(' ');
  return {
    ...(text && { description: withoutLinks(text) }),
    ...withKeywords(convertType(schema, field), keywords),
  };
}

/** Keywords narrow a schema, unless they state a whole type. */
function withKeywords(schema, keywords) {
  const { $ref, type, items, properties } = keywords;
  if ($ref) return { ...keywords, ...reference($ref) };
  if (type) return keywords;
  // Client generators ignore fields and limits beside a reference.
  if (schema.$ref && properties)
    return { allOf: [schema, { type: 'object', ...keywords }] };
  if (
    schema.$ref === reference('Count').$ref &&
    Object.keys(keywords).length > 0
  )
    return {
      type: 'integer',
      ...(!keywords.enum && { minimum: 0 }),
      ...keywords,
    };
  return {
    ...schema,
    ...keywords,
    ...(items && { items: withKeywords(schema.items, items) }),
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
  if (anyOf) return convertUnion(anyOf.map(it => toOpenApi(it, field)));

  const result = { ...schema };
  if (items) result.items = toOpenApi(items);
  if (additionalProperties)
    result.additionalProperties = toOpenApi(additionalProperties);
  return properties ? { ...result, ...convertFields(schema) } : result;
}

/** A field that the backend omits is optional, and `sentAt` is set in everything that is sent. */
function convertFields({ properties, required = [] }) {
  const names = Object.keys(properties);
  const sent = [
    ...new Set([...required, ...names.filter(it => it === 'sentAt')]),
  ].filter(it => !keywordsIn(properties[it].remarks).omitted);
  return {
    properties: Object.fromEntries(
      names.map(it => [it, toOpenApi(properties[it], it)]),
    ),
    ...(sent.length > 0 && { required: sent }),
  };
}

/** TypeScript attaches no comment to an alternative, so that of its discriminator describes it. */
function convertUnion(alternatives) {
  if (alternatives.every(it => it.enum || 'const' in it))
    return { enum: alternatives.flatMap(it => it.enum ?? it.const) };
  if (alternatives.some(it => 'const' in it)) return { anyOf: alternatives };
  const oneOf = alternatives.map(it => {
    const name = DISCRIMINATORS.find(key => it.properties?.[key]);
    const { description, ...field } = it.properties?.[name] ?? {};
    return description
      ? { description, ...it, properties: { ...it.properties, [name]: field } }
      : it;
  });
  return { oneOf };
}
