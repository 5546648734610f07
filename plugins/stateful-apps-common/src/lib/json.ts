import { cleanText } from './text';

/** A whole number that can be counted on; `undefined` for everything else. @internal */
export function asInteger(value: unknown): number | undefined {
  return Number.isSafeInteger(value) ? (value as number) : undefined;
}

/** A whole number from 0 up; `fallback` for everything else. @internal */
export function asCount(value: unknown, fallback = 0): number {
  const count = asInteger(value);
  return count !== undefined && count >= 0 ? count : fallback;
}

/** `true` or `false`; `undefined` for everything else. @internal */
export function asFlag(value: unknown): boolean | undefined {
  return typeof value === 'boolean' ? value : undefined;
}

const IDENTIFIER = /^[\w.:[\]-]{1,256}$/;

/**
 * A node id, an address or the name of a datacenter: nothing else than letters,
 * digits and `._:[]-`, for such texts get into commands that people copy.
 *
 * @internal
 */
export function asIdentifier(value: unknown): string | undefined {
  return typeof value === 'string' && IDENTIFIER.test(value)
    ? value
    : undefined;
}

const RFC_3339 =
  /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/;

/** An instant as RFC 3339 text; `undefined` for everything else. @internal */
export function asTimestamp(value: unknown): string | undefined {
  if (typeof value !== 'string' || !RFC_3339.test(value)) return undefined;
  return Number.isNaN(Date.parse(value)) ? undefined : value;
}

/** The first `limit` items of a JSON array; empty for everything else. @internal */
export function asList(value: unknown, limit: number): unknown[] {
  if (!Array.isArray(value)) return [];
  return value.length > limit ? value.slice(0, limit) : value;
}

/**
 * A text by which something is identified: taken as it is or not at all, for a
 * name that was changed would be the name of something else.
 *
 * @internal
 */
export function asName(value: unknown, limit: number): string | undefined {
  if (typeof value !== 'string' || value === '') return undefined;
  return cleanText(value, limit) === value ? value : undefined;
}

/** The value as a JSON object; `undefined` for everything else. @internal */
export function asRecord(value: unknown): Record<string, unknown> | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Record<string, unknown>)
    : undefined;
}

/** A text that others wrote, with exactly one full stop at its end unless it ends in another mark. @internal */
export function asSentence(text: string): string {
  let end = text.length;
  while (end > 0 && /[.\s]/.test(text[end - 1])) end -= 1;
  const bare = text.slice(0, end);
  return /[?!…]$/.test(bare) ? bare : `${bare}.`;
}

/** A text, cleaned and cut to `limit`; `undefined` for what is no text and for the empty one. @internal */
export function asText(value: unknown, limit: number): string | undefined {
  if (typeof value !== 'string') return undefined;
  return cleanText(value, limit) || undefined;
}

/**
 * Labels and the like: texts by text, without a prototype, because
 * `constructor` and `__proto__` are names that a stranger may choose. Entries
 * that are no texts, or longer than Kubernetes allows, are left out.
 *
 * @internal
 */
export function asTextMap(
  value: unknown,
  options: {
    entries: number;
    valueLength: number;
    accept?: (key: string) => boolean;
  },
): Record<string, string> {
  const result: Record<string, string> = Object.create(null);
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
