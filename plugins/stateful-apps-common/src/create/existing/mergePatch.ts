import { asRecord } from '../../lib/json';

/** Deeper than any setting, so the validation refuses what is not merged. */
const MAX_DEPTH = 4;

/** The settings in which an empty text is a value. */
const MAPS = ['labels', 'podAnnotations', 'nodeSelector'];

/** YAML makes `cpu: 1` a number, and a form makes `servers` a text. */
function normalize(value: unknown, [setting, key]: string[]): unknown {
  if (typeof value === 'object' || value === undefined)
    return value ?? undefined;
  const text = String(value);
  if (key && MAPS.includes(setting)) return text;
  if (text === '') return undefined;
  if (setting === 'resources') return text;
  if (!/^(servers|replicas|leave|readinessProbe|extraConfig)$/.test(setting))
    return value;
  return /^\s*(0|[1-9]\d*|true|false)\s*$/.test(text)
    ? JSON.parse(text)
    : value;
}

/** RFC 7386 for an app's settings, except that a blank form field also removes a value. @internal */
export function mergePatch(
  before: unknown,
  patch: unknown,
  path: string[] = [],
): unknown {
  const changes = asRecord(patch);
  if (!changes || path.length > MAX_DEPTH) return normalize(patch, path);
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
