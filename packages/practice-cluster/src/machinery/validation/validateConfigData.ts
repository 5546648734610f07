import { isEqualJson } from '../isEqualJson';
import { KubeObject } from '../../types';
import { FieldError } from './FieldError';

const KEY = /^[-._a-zA-Z0-9]+$/;
const KEY_WORDS =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";
const MAX_KEY = 253;
const MAX_BYTES = 1024 * 1024;

/** Keys and size of the data of a ConfigMap or a Secret. */
export function validateConfigData(object: KubeObject): FieldError[] {
  const { data = {}, binaryData = {} } = object;
  const errors: FieldError[] = [];
  for (const key of Object.keys(data)) {
    errors.push(...validateKey('data', key));
    if (Object.hasOwn(binaryData, key)) {
      errors.push(
        FieldError.invalid(
          `data[${key}]`,
          key,
          'duplicate of key present in binaryData',
        ),
      );
    }
  }
  for (const key of Object.keys(binaryData)) {
    errors.push(...validateKey('binaryData', key));
  }
  const isSecret = object.kind === 'Secret';
  if (sizeOf(data, isSecret) + sizeOf(binaryData, true) > MAX_BYTES) {
    errors.push(FieldError.tooLong(isSecret ? 'data' : '', MAX_BYTES));
  }
  return errors;
}

/** An immutable object can change neither its data nor `immutable`. */
export function validateConfigDataUpdate(
  next: KubeObject,
  current: KubeObject,
): FieldError[] {
  if (!current.immutable) return [];
  return ['immutable', 'data', 'binaryData']
    .filter(field => !isEqualJson(next[field], current[field]))
    .map(field =>
      FieldError.forbidden(field, 'field is immutable when `immutable` is set'),
    );
}

function validateKey(field: string, key: string): FieldError[] {
  const path = `${field}[${key}]`;
  if (key.length > MAX_KEY) {
    return [
      FieldError.invalid(
        path,
        key,
        `must be no more than ${MAX_KEY} characters`,
      ),
    ];
  }
  if (!KEY.test(key)) return [FieldError.invalid(path, key, KEY_WORDS)];
  if (key === '.') return [FieldError.invalid(path, key, "must not be '.'")];
  if (key.startsWith('..')) {
    return [
      FieldError.invalid(
        path,
        key,
        key === '..' ? "must not be '..'" : "must not start with '..'",
      ),
    ];
  }
  return [];
}

function sizeOf(data: Record<string, string>, isBase64: boolean): number {
  return Object.values(data).reduce(
    (sum, value) =>
      sum + Buffer.byteLength(value, isBase64 ? 'base64' : 'utf8'),
    0,
  );
}
