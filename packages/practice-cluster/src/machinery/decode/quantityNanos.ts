const QUANTITY =
  /^([+-]?)(\d+\.?\d*|\.\d+)(|[numkMGTPE]|[KMGTPE]i|[eE][+-]?\d+)$/;
const BINARY = ['Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
const DECIMAL = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
/** No real quantity needs a larger exponent. */
const MAX_EXPONENT = 40;

/** A quantity in billionths, rounded up; `undefined` if it is invalid. */
export function quantityNanos(text: string): bigint | undefined {
  const match = QUANTITY.exec(text);
  if (!match) return undefined;
  const [, sign, digits, unit] = match;
  const [integer, fraction = ''] = digits.split('.');
  const binary = BINARY.indexOf(unit);
  const factor = binary < 0 ? 1n : 1024n ** BigInt(binary + 1);
  const exponent = exponentOf(unit);
  if (Math.abs(exponent) > MAX_EXPONENT) return undefined;
  const value = BigInt(integer + fraction || '0') * factor;
  const shift = exponent - fraction.length;
  const power = 10n ** BigInt(Math.abs(shift));
  const nanos = shift >= 0 ? value * power : (value + power - 1n) / power;
  return sign === '-' ? -nanos : nanos;
}

/** The power of ten that converts this unit to billionths. */
function exponentOf(unit: string): number {
  const decimal = DECIMAL.indexOf(unit);
  if (decimal >= 0) return decimal * 3;
  return 9 + (unit.endsWith('i') ? 0 : Number(unit.slice(1)));
}
