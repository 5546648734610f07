import { z } from 'zod/v3';
import { asRecord } from '../../lib/json';
import { consulInputSchema, nginxInputSchema } from './inputSchemas';

/** Whether a form field was left empty. */
export const isBlank = (value: unknown): boolean =>
  value === null || (typeof value === 'string' && value.trim() === '');

/** A schema's definition without its wrappers. A union has the fields of all its variants. */
function definitionOf({ _def: own }: z.ZodTypeAny): z.ZodTypeAny['_def'] {
  const inner = own.innerType ?? own.schema;
  if (inner) return definitionOf(inner);
  const variants = own.options?.map((it: z.AnyZodObject) => it.shape);
  const fields = variants ? Object.assign({}, ...variants) : own.shape?.();
  return { ...own, fields };
}

/**
 * Gives values from YAML or a form the types that a schema expects, and omits
 * blank fields. The schema's validation reports what does not fit.
 *
 * @param isPatch - Keeps `null`, which resets a value in a merge patch.
 */
export function convertInput(
  value: unknown,
  schema: z.ZodTypeAny | undefined,
  isPatch = false,
): unknown {
  if (!schema?._def || value === null || value === undefined) return value;
  const { typeName, type: item, valueType, fields } = definitionOf(schema);
  if (typeName === 'ZodArray' && !asRecord(value))
    return [value].flat().map(it => convertInput(it, item));
  if (typeof value !== 'object') {
    const text = String(value).trim();
    if (typeName === 'ZodString') return String(value);
    if (typeName === 'ZodEnum' || typeName === 'ZodLiteral') return text;
    if (typeName === 'ZodBoolean' && /^(true|false)$/i.test(text))
      return text.toLowerCase() === 'true';
    return typeName === 'ZodNumber' && /^-?\d+$/.test(text) ? +text : value;
  }
  if (Array.isArray(value)) return value;
  const entries = Object.entries(value).flatMap(([key, it]) => {
    if (isPatch && it === null) return [[key, it]];
    if (fields && isBlank(it)) return [];
    // In a map, an empty text is a value. But a blank field must not overwrite a page.
    const given =
      isPatch && key === 'pages' && asRecord(it)
        ? Object.fromEntries(
            Object.entries(it).filter(
              ([, page]) => page === null || !isBlank(page),
            ),
          )
        : it;
    const converted = convertInput(given, valueType ?? fields?.[key], isPatch);
    return converted === undefined ? [] : [[key, converted]];
  });
  return isPatch && entries.length === 0
    ? undefined
    : Object.fromEntries(entries);
}

/** The settings of an `update`, converted as a create action's input is. */
export function convertSettings(
  settings: Record<string, unknown>,
): Record<string, unknown> {
  const schema = consulInputSchema.or(nginxInputSchema);
  return asRecord(convertInput(settings, schema, true)) ?? {};
}
