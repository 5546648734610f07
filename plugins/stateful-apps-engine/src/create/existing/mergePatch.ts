import { asRecord } from '../../common';

/** Deeper than any setting, so the validation refuses what is not merged. */
const MAX_DEPTH = 4;

/** The field that selects the variant of a setting. */
const VARIANTS = new Map([
  ['html', 'source'],
  ['persistence', 'type'],
  ['volume', 'type'],
]);

/** RFC 7386 for an app's settings. */
export function mergePatch(
  before: unknown,
  patch: unknown,
  path: string[] = [],
): unknown {
  const changes = asRecord(patch);
  if (!changes || path.length > MAX_DEPTH) return patch ?? undefined;
  const old = asRecord(before) ?? {};
  // The fields of one variant are invalid for another.
  const selector = path.length === 1 ? VARIANTS.get(path[0]) : undefined;
  const isReplaced =
    selector && (changes[selector] ?? old[selector]) !== old[selector];
  const merged = new Map(Object.entries(isReplaced ? {} : old));
  for (const [key, value] of Object.entries(changes))
    merged.set(key, mergePatch(merged.get(key), value, [...path, key]));
  const entries = [...merged].filter(([, value]) => value !== undefined);
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
