import { isPlainObject } from '../patch/isPlainObject';
import { FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';
import { FieldSet } from './FieldSet';
import { isAtomic } from './isAtomic';
import { listElements } from './listElements';

/** Removes a set's fields from a value, and any parent that becomes empty. */
export function removeFields(
  type: FieldType,
  value: unknown,
  removed: FieldSet,
): unknown {
  if (isAtomic(type)) return value;
  if (type.is === 'list') {
    const kept = listElements(type, value).flatMap(([element, entry]) =>
      keep(type.items, entry, removed.child(element)),
    );
    return kept.length > 0 ? kept : undefined;
  }
  if (!isPlainObject(value) || Object.keys(value).length === 0) return value;
  const kept = Object.entries(value).flatMap(([name, entry]) => {
    const inner = schema.child(type, name);
    if (!inner) return [[name, entry] as const];
    return keep(inner, entry, removed.child(`f:${name}`)).map(
      rest => [name, rest] as const,
    );
  });
  return kept.length > 0 ? Object.fromEntries(kept) : undefined;
}

/** The entry as a one-element list, or an empty list if it is removed. */
function keep(type: FieldType, entry: unknown, removed: FieldSet): unknown[] {
  if (removed.isMember) return [];
  if (removed.isEmpty) return [entry];
  const rest = removeFields(type, entry, removed);
  return rest === undefined ? [] : [rest];
}
