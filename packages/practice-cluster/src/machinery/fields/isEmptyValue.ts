import { isPlainObject } from '../patch/isPlainObject';

/** Nothing, an object without fields, or a list without entries. */
export function isEmptyValue(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (Array.isArray(value)) return value.length === 0;
  return isPlainObject(value) && Object.keys(value).length === 0;
}
