import { isPlainObject } from '../patch/isPlainObject';
import { FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';
import { FieldSet } from './FieldSet';
import { FieldSetBuilder } from './FieldSetBuilder';
import { isAtomic } from './isAtomic';
import { isEmptyValue } from './isEmptyValue';
import { listElements } from './listElements';

/** All fields that a value has: what an applier owns. */
export function toFieldSet(type: FieldType, value: unknown): FieldSet {
  const builder = new FieldSetBuilder();
  collect(type, value, [], builder);
  return builder.build();
}

function collect(
  type: FieldType,
  value: unknown,
  path: readonly string[],
  builder: FieldSetBuilder,
): void {
  if (type.is === 'scalar' || isAtomic(type)) {
    builder.add(path);
  } else if (type.is === 'list') {
    for (const [element, entry] of listElements(type, value)) {
      collect(type.items, entry, [...path, element], builder);
      builder.add([...path, element]);
    }
  } else if (isPlainObject(value)) {
    for (const [name, entry] of Object.entries(value)) {
      const inner = schema.child(type, name);
      if (!inner) continue;
      const below = [...path, `f:${name}`];
      collect(inner, entry, below, builder);
      const isEmptyObject = !Array.isArray(entry) && isEmptyValue(entry);
      if (type.is === 'map' || isEmptyObject) builder.add(below);
    }
  }
}
