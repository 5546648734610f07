import { asRecord } from '../../raw/asRecord';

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
export function maskSecrets(before: Values, after: Values): [Values, Values] {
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
