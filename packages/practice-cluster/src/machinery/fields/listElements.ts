import { isPlainObject } from '../patch/isPlainObject';
import { Field, FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';

type ListType = Extract<FieldType, { is: 'list' }>;

/**
 * The entries of a set, or of a list whose entries have keys, each with its
 * path element. Invalid entries are omitted.
 */
export function listElements(
  type: ListType,
  list: unknown,
): Array<[element: string, entry: unknown]> {
  if (!Array.isArray(list)) return [];
  return list.flatMap((entry): Array<[string, unknown]> => {
    const element = elementOf(type, entry);
    return element === undefined ? [] : [[element, entry]];
  });
}

function elementOf(type: ListType, entry: unknown): string | undefined {
  if (type.kind === 'set') return `v:${JSON.stringify(entry)}`;
  if (!isPlainObject(entry) || type.items.is !== 'struct') return undefined;
  const struct = schema.struct(type.items.name);
  const keys = [...type.keys]
    .sort()
    .map(key => [key, entry[key] ?? standIn(struct.get(key)!)] as const);
  return `k:${JSON.stringify(Object.fromEntries(keys))}`;
}

function standIn(field: Field): string | number {
  const isNumber = field.type.is === 'scalar' && field.type.name === 'int32';
  return field.default ?? (isNumber ? 0 : '');
}
