import { diffArrays } from 'diff';
import { asRecord } from '../lib/json';
import { toYaml } from './toYaml';

/** What the API server keeps of an object that nobody asked for. */
const BOOKKEEPING = new Set([
  'creationTimestamp',
  'generation',
  'managedFields',
  'resourceVersion',
  'selfLink',
  'uid',
]);

/** `kubectl apply` keeps the whole object in it, the values of a Secret too. */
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
 * An object as a person compares it: without its status and what the API
 * server keeps of it. `{}` for what is no object.
 *
 * @internal
 */
function toComparable(object: unknown): Record<string, unknown> {
  const record = asRecord(object);
  if (!record) return {};
  return {
    ...withoutKeys(record, new Set(['status'])),
    metadata: readMetadata(record.metadata),
  };
}

/** Beyond so many differences the rest is shown as replaced as a whole: finding the least of them takes its square. */
const MAX_EDITS = 2000;

/** One line of two texts laid side by side. @internal */
interface DiffLine {
  sign: '+' | '-' | ' ';
  text: string;
}

/** The lines of two texts: what went, what came, what stayed. @internal */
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
 * Two states of a Secret with words in place of their values: `<set>`, and
 * `<set anew>` afterwards where it was another value before. Other objects as
 * they are.
 *
 * @internal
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
    if (field in after) masked[1][field] = mask(now, old, '<set anew>');
  }
  return masked;
}

interface OpenLine {
  index: number;
  indent: number;
}

/**
 * Of the lines of two YAML texts those that changed, and of the others those
 * under which they stand.
 *
 * @internal
 */
function withParents(lines: DiffLine[]): DiffLine[] {
  const wanted = new Set<number>();
  // A line that came stands under what stayed or came, never under what went.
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
 * How an object changes, as a person reads it: lines of YAML that begin with
 * `+`, `-` or, for the keys under which they stand, a blank. What the API
 * server keeps for itself is left out, and values of Secrets are words.
 *
 * @param before - as the API server had it; `undefined` if there was none.
 * @param after - as it is afterwards; `undefined` if it is gone.
 * @returns no line if nothing changes.
 * @public
 */
export function diffObject(before: unknown, after: unknown): string[] {
  const [old, now] = maskSecrets(toComparable(before), toComparable(after));
  const lines = withParents(diffLines(linesOf(old), linesOf(now)));
  const shown = lines.slice(0, LINES).map(({ sign, text }) => `${sign}${text}`);
  const more = lines.length - LINES;
  return more > 0 ? [...shown, ` … and ${more} more lines`] : shown;
}
