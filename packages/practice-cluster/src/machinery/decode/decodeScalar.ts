import { ScalarName } from '../schema/FieldType';
import { canonicalQuantity } from './canonicalQuantity';

const INT_32 = 2 ** 31;
const QUANTITY = /^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$/;

export interface DecodedScalar {
  decoded?: unknown;
  /** `type`: the value is of another type; else why it cannot be read. */
  problem?: string;
}

export function decodeScalar(name: ScalarName, value: unknown): DecodedScalar {
  switch (name) {
    case 'any':
      return { decoded: value };
    case 'bool':
      return expect(typeof value === 'boolean', value);
    case 'float':
      return expect(typeof value === 'number', value);
    case 'int32':
      return expect(
        Number.isInteger(value) &&
          Number(value) >= -INT_32 &&
          Number(value) < INT_32,
        value,
      );
    case 'int64':
      return expect(Number.isInteger(value), value);
    case 'intOrString':
      return expect(
        typeof value === 'string' || Number.isInteger(value),
        value,
      );
    case 'quantity':
      return decodeQuantity(value);
    case 'bytes':
      return decodeBytes(value);
    case 'microTime':
      return decodeMicroTime(value);
    default:
      return expect(typeof value === 'string', value);
  }
}

function expect(isRight: boolean, value: unknown): DecodedScalar {
  return isRight ? { decoded: value } : { problem: 'type' };
}

function decodeQuantity(value: unknown): DecodedScalar {
  const text =
    typeof value === 'string' || typeof value === 'number'
      ? String(value).trim()
      : '';
  const decoded = canonicalQuantity(text);
  if (decoded !== undefined) return { decoded };
  return {
    problem: QUANTITY.test(text)
      ? "unable to parse quantity's suffix"
      : `quantities must match the regular expression '${QUANTITY.source}'`,
  };
}

/**
 * MicroTime has six decimal places, whereas JavaScript timestamps have three.
 */
function decodeMicroTime(value: unknown): DecodedScalar {
  if (typeof value !== 'string') return { problem: 'type' };
  const rest = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(.*)$/.exec(value)?.[1];
  if (rest !== undefined && /^\.\d{6}(Z|[+-]\d\d:\d\d)$/.test(rest)) {
    return { decoded: value };
  }
  const [what, as] = rest === undefined ? [value, '2006'] : [rest, '.000000'];
  return {
    problem: `parsing time "${value}" as "2006-01-02T15:04:05.000000Z07:00": cannot parse "${what}" as "${as}"`,
  };
}

function decodeBytes(value: unknown): DecodedScalar {
  if (typeof value !== 'string') return { problem: 'type' };
  const text = value.replace(/[\r\n]/g, '');
  const isPadded = text.length % 4 === 0;
  const valid = /^[A-Za-z0-9+/]*={0,2}/.exec(text)![0];
  return isPadded && valid.length === text.length
    ? { decoded: text }
    : {
        problem: `illegal base64 data at input byte ${
          valid.length === text.length
            ? text.length - (text.length % 4)
            : valid.length
        }`,
      };
}
