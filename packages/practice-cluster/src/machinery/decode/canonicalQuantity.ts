import { quantityNanos } from './quantityNanos';

const BINARY = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
const DECIMAL = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
const BILLION = 1_000_000_000n;

/**
 * A quantity in its one canonical form: the largest unit that leaves a whole
 * number, in the family of units in which it was written (`1024Mi` is `1Gi`,
 * `0.5` is `500m`). `undefined` for an invalid quantity.
 */
export function canonicalQuantity(text: string): string | undefined {
  const signed = quantityNanos(text);
  if (signed === undefined) return undefined;
  if (signed === 0n) return '0';
  const nanos = signed < 0n ? -signed : signed;
  const prefix = signed < 0n ? '-' : '';
  // Fractions have no binary units, and small numbers are not written in them.
  const whole = nanos / BILLION;
  if (text.endsWith('i') && nanos % BILLION === 0n && whole >= 1024n) {
    return prefix + scaled(whole, 1024n, BINARY);
  }
  return /[eE][+-]?\d/.test(text)
    ? prefix + withExponent(nanos)
    : prefix + scaled(nanos, 1000n, DECIMAL);
}

function scaled(value: bigint, base: bigint, units: readonly string[]): string {
  let rest = value;
  let index = 0;
  while (index < units.length - 1 && rest % base === 0n) {
    rest /= base;
    index += 1;
  }
  return `${rest}${units[index]}`;
}

function withExponent(nanos: bigint): string {
  let rest = nanos;
  let exponent = -9;
  while (rest % 1000n === 0n) {
    rest /= 1000n;
    exponent += 3;
  }
  return exponent === 0 ? `${rest}` : `${rest}e${exponent}`;
}
