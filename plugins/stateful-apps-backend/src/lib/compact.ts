/**
 * Related objects arrive close together, so a small table finds most duplicate
 * strings. It is emptied when it is full.
 */
const MAX_STRINGS = 4096;
const MAX_STRING_LENGTH = 256;

const strings = new Map<string, string>();

/** Returns an equal string, which is shared with recent callers. */
export function intern(text: string): string {
  if (text.length > MAX_STRING_LENGTH) return text;
  const known = strings.get(text);
  if (known !== undefined) return known;
  if (strings.size === MAX_STRINGS) strings.clear();
  strings.set(text, text);
  return text;
}

/**
 * Reduces the memory of plain data that is kept for long, without changing its
 * content. `JSON.parse` copies each repeated string, and an array that grew by
 * `push` reserves room for at least 17 items.
 *
 * Objects are modified in place, and arrays are copied.
 */
export function compact<T>(value: T): T {
  if (typeof value === 'string') return intern(value) as T;
  if (Array.isArray(value)) return value.map(compact) as T;
  if (typeof value !== 'object' || !value || Object.isFrozen(value)) {
    return value;
  }
  for (const key of Object.keys(value) as Array<keyof T>) {
    const item = value[key];
    if (typeof item === 'string' || typeof item === 'object') {
      value[key] = compact(item);
    }
  }
  return value;
}
