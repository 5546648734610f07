import { Fields, MsgpackError } from './msgpack';

const VARINT = 0;
const LENGTH_DELIMITED = 2;
/** Bytes by wire type. */
const FIXED_LENGTHS: Partial<Record<number, number>> = { 1: 8, 5: 4 };
const MAX_VARINT_BYTES = 10;

/**
 * Splits a protobuf message into its top-level fields, which needs no schema.
 * A field without a name is kept under its number, so that its change counts.
 */
export function protobufFields(
  message: Buffer,
  names: Partial<Record<number, string>>,
): Fields {
  let at = 0;
  function take(length: number | undefined): Buffer {
    if (length === undefined || at + length > message.length) {
      throw new MsgpackError('a record is not a protobuf message');
    }
    at += length;
    return message.subarray(at - length, at);
  }
  function varint(): number {
    const last = message
      .subarray(at, at + MAX_VARINT_BYTES)
      .findIndex(byte => byte < 128);
    return take(last < 0 ? undefined : last + 1).reduceRight(
      (sum, byte) => sum * 128 + (byte % 128),
      0,
    );
  }

  const fields: Fields = new Map();
  const unnamed = new Map<number, Buffer[]>();
  while (at < message.length) {
    const tag = varint();
    const number = Math.floor(tag / 8);
    const type = tag % 8;
    const value =
      type === VARINT
        ? Buffer.from(String(varint()))
        : take(type === LENGTH_DELIMITED ? varint() : FIXED_LENGTHS[type]);
    const name = names[number];
    if (name) fields.set(name, value);
    else if (unnamed.has(number)) unnamed.get(number)!.push(value);
    else unnamed.set(number, [value]);
  }
  // Go writes the entries of a map in random order.
  for (const [number, values] of unnamed) {
    fields.set(String(number), values.sort(Buffer.compare));
  }
  return fields;
}
