import { FieldType } from '../schema/FieldType';

/** Whether a value of the type has one owner as a whole. */
export function isAtomic(type: FieldType): boolean {
  if (type.is === 'scalar') return true;
  return type.is === 'list' ? type.kind === 'atomic' : type.atomic;
}
