import { isPlainObject } from '../patch/isPlainObject';

/** A JSON value as Go prints it: `map[spec:map[replicas:3]]`. */
export function goText(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (!isPlainObject(value)) return String(value);
  const fields = Object.keys(value)
    .sort()
    .map(name => `${name}:${goText(value[name])}`);
  return `map[${fields.join(' ')}]`;
}
