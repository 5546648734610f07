import { isEqualJson } from '../isEqualJson';
import { isPlainObject } from '../patch/isPlainObject';
import { FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';
import { FieldSet } from './FieldSet';
import { FieldSetBuilder } from './FieldSetBuilder';
import { isAtomic } from './isAtomic';
import { isEmptyValue } from './isEmptyValue';
import { listElements } from './listElements';

export interface Comparison {
  /** Fields that are new or have another value. */
  written: FieldSet;
  removed: FieldSet;
}

/** What differs between two values of a type. */
export function compareValues(
  type: FieldType,
  before: unknown,
  after: unknown,
): Comparison {
  const written = new FieldSetBuilder();
  const removed = new FieldSetBuilder();

  function compare(
    inner: FieldType,
    one: unknown,
    other: unknown,
    path: readonly string[],
  ) {
    const isLeaf =
      isAtomic(inner) || (isEmptyValue(one) && isEmptyValue(other));
    if (isLeaf) {
      if (other === undefined) removed.add(path);
      else if (one === undefined || !isEqualJson(one, other)) written.add(path);
      return;
    }
    for (const [element, entryType, entry, otherEntry] of pairs(
      inner,
      one,
      other,
    )) {
      compare(entryType, entry, otherEntry, [...path, element]);
    }
    if (one === undefined) written.add(path);
    else if (other === undefined) removed.add(path);
  }

  compare(type, before, after, []);
  return { written: written.build(), removed: removed.build() };
}

type Pair = [element: string, type: FieldType, one: unknown, other: unknown];

function pairs(type: FieldType, one: unknown, other: unknown): Pair[] {
  if (type.is === 'list') {
    const before = new Map(listElements(type, one));
    const after = new Map(listElements(type, other));
    return [...new Set([...before.keys(), ...after.keys()])].map(element => [
      element,
      type.items,
      before.get(element),
      after.get(element),
    ]);
  }
  const before = isPlainObject(one) ? one : {};
  const after = isPlainObject(other) ? other : {};
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...names].flatMap((name): Pair[] => {
    const inner = schema.child(type, name);
    return inner
      ? [[`f:${name}`, inner, own(before, name), own(after, name)]]
      : [];
  });
}

function own(object: Record<string, unknown>, name: string): unknown {
  return Object.hasOwn(object, name) ? object[name] : undefined;
}
