import { asRecord } from '../../lib/json';

/** Deeper than any setting, so the validation refuses what is not merged. */
const MAX_DEPTH = 4;

/** RFC 7386 for an app's settings. */
export function mergePatch(
  before: unknown,
  patch: unknown,
  path: string[] = [],
): unknown {
  const changes = asRecord(patch);
  if (!changes || path.length > MAX_DEPTH) return patch ?? undefined;
  const old = asRecord(before) ?? {};
  // The fields of one source of pages are invalid for another.
  const isReplaced =
    path[0] === 'html' && (changes.source ?? old.source) !== old.source;
  const merged = new Map(Object.entries(isReplaced ? {} : old));
  for (const [key, value] of Object.entries(changes))
    merged.set(key, mergePatch(merged.get(key), value, [...path, key]));
  const entries = [...merged].filter(([, value]) => value !== undefined);
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
