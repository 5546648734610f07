import { FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';
import { FieldSet } from './FieldSet';

/**
 * Adds the struct fields that are ancestors of the set's members. A manager
 * implicitly owns the ancestors of its fields.
 */
export function withNamedFields(type: FieldType, set: FieldSet): FieldSet {
  const children = new Map<string, FieldSet>();
  for (const [element, child] of set.children) {
    const inner = element.startsWith('f:')
      ? schema.child(type, element.slice(2))
      : type.is === 'list' && type.items;
    const isNamed = type.is === 'struct' && child.children.size > 0;
    const below = inner ? withNamedFields(inner, child) : child;
    children.set(
      element,
      new FieldSet(below.isMember || isNamed, below.children),
    );
  }
  return new FieldSet(set.isMember, children);
}
