import { cleanText } from './text';

/** A safe integer, or `undefined`. */
export function asInteger(value: unknown): number | undefined {
  return Number.isSafeInteger(value) ? (value as number) : undefined;
}

/** A non-negative integer, or `fallback`. */
export function asCount(value: unknown, fallback = 0): number {
  const count = asInteger(value);
  return count !== undefined && count >= 0 ? count : fallback;
}

/** `true` or `false`; `undefined` for everything else. */
export function asFlag(value: unknown): boolean | undefined {
  return typeof value === 'boolean' ? value : undefined;
}

const IDENTIFIER = /^[\w.:[\]-]{1,256}$/;

/**
 * A node ID, address or datacenter name. Allows only letters, digits and
 * `._:[]-`, because these values end up in commands that users paste.
 */
export function asIdentifier(value: unknown): string | undefined {
  return typeof value === 'string' && IDENTIFIER.test(value)
    ? value
    : undefined;
}

const RFC_3339 =
  /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/;

/** An RFC 3339 timestamp, or `undefined`. */
export function asTimestamp(value: unknown): string | undefined {
  if (typeof value !== 'string' || !RFC_3339.test(value)) return undefined;
  return Number.isNaN(Date.parse(value)) ? undefined : value;
}

/** The first `limit` items of a JSON array; empty for everything else. */
export function asList(value: unknown, limit: number): unknown[] {
  if (!Array.isArray(value)) return [];
  return value.length > limit ? value.slice(0, limit) : value;
}

/**
 * A string that identifies something. It is accepted unchanged or not at all,
 * because a cleaned name would identify something else.
 */
export function asName(value: unknown, limit: number): string | undefined {
  if (typeof value !== 'string' || value === '') return undefined;
  return cleanText(value, limit) === value ? value : undefined;
}

/** The value as a JSON object; `undefined` for everything else. */
export function asRecord(value: unknown): Record<string, unknown> | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Record<string, unknown>)
    : undefined;
}

/**
 * Ends external text with exactly one full stop, unless it ends in `?`, `!` or
 * `…`.
 */
export function asSentence(text: string): string {
  let end = text.length;
  while (end > 0 && /[.\s]/.test(text[end - 1])) end -= 1;
  const bare = text.slice(0, end);
  return /[?!…]$/.test(bare) ? bare : `${bare}.`;
}

/**
 * A string, cleaned and truncated to `limit`; `undefined` if it is empty or not
 * a string.
 */
export function asText(value: unknown, limit: number): string | undefined {
  if (typeof value !== 'string') return undefined;
  return cleanText(value, limit) || undefined;
}

/**
 * A string map such as labels. It has no prototype, because a key may be
 * `constructor` or `__proto__`. Entries that are not strings or are too long
 * are dropped.
 */
export function asTextMap(
  value: unknown,
  options: {
    entries: number;
    valueLength: number;
    accept?: (key: string) => boolean;
  },
): Record<string, string> {
  // `Object.create(null)` would create a hash table, at five times the memory.
  const result: Record<string, string> = Object.setPrototypeOf({}, null);
  const record = asRecord(value);
  if (!record) return result;
  let entries = 0;
  for (const key of Object.keys(record)) {
    if (entries === options.entries) break;
    const item = record[key];
    if (options.accept && !options.accept(key)) continue;
    if (asName(key, 317) === undefined) continue;
    const text = item === '' ? '' : asName(item, options.valueLength);
    if (text === undefined) continue;
    result[key] = text;
    entries += 1;
  }
  return result;
}
