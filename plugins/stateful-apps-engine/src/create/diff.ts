import { diffArrays } from 'diff';
import { asRecord, toYaml } from '../common';

/** Metadata that the API server maintains. */
const BOOKKEEPING = new Set([
  'creationTimestamp',
  'generation',
  'managedFields',
  'resourceVersion',
  'selfLink',
  'uid',
]);

/**
 * This annotation holds a copy of the whole object, including a Secret's
 * values.
 */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function withoutKeys(
  record: Record<string, unknown>,
  dropped: ReadonlySet<string>,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(record).filter(([key]) => !dropped.has(key)),
  );
}

function readMetadata(value: unknown): Record<string, unknown> {
  const metadata = withoutKeys(asRecord(value) ?? {}, BOOKKEEPING);
  const annotations = asRecord(metadata.annotations);
  if (!annotations) return metadata;
  const rest = withoutKeys(annotations, new Set([LAST_APPLIED]));
  return Object.keys(rest).length > 0
    ? { ...metadata, annotations: rest }
    : withoutKeys(metadata, new Set(['annotations']));
}

/**
 * An object without its status and server-maintained metadata. `{}` if the
 * value is not an object.
 */
function toComparable(object: unknown): Record<string, unknown> {
  const record = asRecord(object);
  if (!record) return {};
  return {
    ...withoutKeys(record, new Set(['status'])),
    metadata: readMetadata(record.metadata),
  };
}

/**
 * Past this many edits, the whole text is shown as replaced, because a minimal
 * diff takes quadratic time.
 */
const MAX_EDITS = 2000;

interface DiffLine {
  sign: '+' | '-' | ' ';
  text: string;
}

/** A line diff, including the unchanged lines. */
function diffLines(before: string[], after: string[]): DiffLine[] {
  const parts = diffArrays(before, after, { maxEditLength: MAX_EDITS }) ?? [
    { removed: true, added: false, value: before },
    { removed: false, added: true, value: after },
  ];
  return parts.flatMap(({ added, removed, value }) => {
    let sign: DiffLine['sign'] = ' ';
    if (added) sign = '+';
    if (removed) sign = '-';
    return value.map(text => ({ sign, text }));
  });
}

type Values = Record<string, unknown>;

const VALUE_FIELDS = ['data', 'stringData'];

function mask(values: Values, other: Values, changed: string): Values {
  return Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      key,
      Object.hasOwn(other, key) && other[key] !== value ? changed : '<set>',
    ]),
  );
}

/**
 * Replaces a Secret's values with `<set>`, or `<changed>` for a value that
 * differs from before. Other objects are unchanged.
 */
function maskSecrets(before: Values, after: Values): [Values, Values] {
  if (before.kind !== 'Secret' && after.kind !== 'Secret') {
    return [before, after];
  }
  const masked: [Values, Values] = [{ ...before }, { ...after }];
  for (const field of VALUE_FIELDS) {
    const old = asRecord(before[field]) ?? {};
    const now = asRecord(after[field]) ?? {};
    if (field in before) masked[0][field] = mask(old, now, '<set>');
    if (field in after) masked[1][field] = mask(now, old, '<changed>');
  }
  return masked;
}

interface OpenLine {
  index: number;
  indent: number;
}

/** Keeps the changed YAML lines and their parent keys. */
function withParents(lines: DiffLine[]): DiffLine[] {
  const wanted = new Set<number>();
  // An added line's parent is an unchanged or added line, never a removed one.
  const open: Record<'+' | '-', OpenLine[]> = { '+': [], '-': [] };
  for (const [index, { sign, text }] of lines.entries()) {
    const blank = text.trim() === '';
    const indent = text.length - text.trimStart().length;
    for (const side of ['+', '-'] as const) {
      if (sign !== ' ' && sign !== side) continue;
      const parents = open[side];
      while (!blank && (parents.at(-1)?.indent ?? -1) >= indent) parents.pop();
      if (sign === side) {
        for (const parent of parents) wanted.add(parent.index);
        wanted.add(index);
      }
      if (!blank) parents.push({ index, indent });
    }
  }
  return lines.filter((_, index) => wanted.has(index));
}

const LINES = 400;

function linesOf(object: Record<string, unknown>): string[] {
  if (Object.keys(object).length === 0) return [];
  return toYaml(object).trimEnd().split('\n');
}

/**
 * A YAML diff of an object. Lines begin with `+`, `-`, or a space for parent
 * keys. Server-maintained fields are omitted, and Secret values are masked.
 *
 * @param before - the object from the API server; `undefined` if it did not
 * exist.
 * @param after - the resulting object; `undefined` if it was deleted.
 * @returns no lines if nothing changes.
 */
export function diffObject(before: unknown, after: unknown): string[] {
  const [old, now] = maskSecrets(toComparable(before), toComparable(after));
  const lines = withParents(diffLines(linesOf(old), linesOf(now)));
  const shown = lines.slice(0, LINES).map(({ sign, text }) => `${sign}${text}`);
  const more = lines.length - LINES;
  return more > 0 ? [...shown, ` … and ${more} more lines`] : shown;
}

/** The fields of a pod template that often hold passwords. `value` is that of a variable or a header. */
const PRIVATE_FIELDS = new Set([
  'value',
  'command',
  'args',
  'annotations',
  'options',
  'repository',
  'volumeAttributes',
]);

/**
 * Copies a pod template with its keys in one order, because a ControllerRevision
 * sorts them and a StatefulSet does not. `hide` replaces each private value.
 */
function maskTemplate(
  value: unknown,
  hide: (path: string, text: string) => string,
  path = '',
  isPrivate = false,
): unknown {
  const record = asRecord(value);
  if (isPrivate && !record) return hide(path, JSON.stringify(value));
  if (Array.isArray(value))
    return value.map(it =>
      maskTemplate(it, hide, `${path}/${asRecord(it)?.name ?? ''}`),
    );
  if (!record) return value;
  // The name comes first, so that the diff shows it as the parent of a change.
  const keys = Object.keys(record)
    .filter(key => record[key] !== null)
    .sort()
    .sort((a, b) => Number(b === 'name') - Number(a === 'name'));
  return Object.fromEntries(
    keys.map(key => [
      key,
      maskTemplate(
        record[key],
        hide,
        `${path}/${key}`,
        isPrivate || PRIVATE_FIELDS.has(key),
      ),
    ]),
  );
}

/** The diff of a StatefulSet between two pod templates. Every viewer reads it, so private values are masked. */
export function diffTemplates(before: object, after: object): string[] {
  const earlier = new Map<string, Set<string>>();
  const old = maskTemplate(before, (path, text) => {
    earlier.set(path, (earlier.get(path) ?? new Set<string>()).add(text));
    return '<set>';
  });
  const now = maskTemplate(after, (path, text) =>
    earlier.get(path)?.has(text) === false ? '<changed>' : '<set>',
  );
  return diffObject({ spec: { template: old } }, { spec: { template: now } });
}
