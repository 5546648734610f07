/**
 * Reads msgpack in place. A general decoder does not fit `state.bin`: the type
 * bytes between records are not msgpack, strings hold binary data, and
 * counting records must not allocate their contents.
 */

export class MsgpackError extends Error {}

export type MsgpackValue =
  | null
  | boolean
  | bigint
  | number
  | Buffer
  | MsgpackValue[]
  | Map<string, MsgpackValue>;

type Kind = 'scalar' | 'bytes' | 'extension' | 'array' | 'map';

/** By first byte: the kind, the width of the length field, and the length if it is fixed. */
export const FORMATS = Array.from({ length: 256 }, (_, byte) => formatOf(byte));

const MAX_DEPTH = 64;

function formatOf(byte: number): [Kind, number, number] | undefined {
  if (byte < 0x80 || byte >= 0xe0) return ['scalar', 0, 0];
  if (byte < 0x90) return ['map', 0, byte - 0x80];
  if (byte < 0xa0) return ['array', 0, byte - 0x90];
  if (byte < 0xc0) return ['bytes', 0, byte - 0xa0];
  if (byte === 0xc1) return undefined;
  if (byte < 0xc4) return ['scalar', 0, 0];
  if (byte < 0xc7) return ['bytes', 2 ** (byte - 0xc4), 0];
  if (byte < 0xca) return ['extension', 2 ** (byte - 0xc7), 1];
  if (byte < 0xcc) return ['scalar', 0, byte === 0xca ? 4 : 8];
  if (byte < 0xd4) return ['scalar', 0, 2 ** ((byte - 0xcc) % 4)];
  if (byte < 0xd9) return ['extension', 0, 1 + 2 ** (byte - 0xd4)];
  if (byte < 0xdc) return ['bytes', 2 ** (byte - 0xd9), 0];
  if (byte < 0xde) return ['array', byte === 0xdc ? 2 : 4, 0];
  return ['map', byte === 0xde ? 2 : 4, 0];
}

/** The offset after the value at `start`, or `Infinity` if the buffer ends first. */
export function endOfValue(buffer: Buffer, start: number): number {
  let at = start;
  for (let pending = 1; pending > 0; pending--) {
    if (at >= buffer.length) return Infinity;
    const format = FORMATS[buffer[at++]];
    if (!format) throw new MsgpackError('invalid msgpack');
    const kind = format[0];
    const width = format[1];
    if (at + width > buffer.length) return Infinity;
    const length = format[2] + (width && buffer.readUIntBE(at, width));
    at += width;
    if (kind === 'map') pending += 2 * length;
    else if (kind === 'array') pending += length;
    else at += length;
  }
  return at > buffer.length ? Infinity : at;
}

export function isMap(buffer: Buffer, at: number): boolean {
  return FORMATS[buffer[at]]?.[0] === 'map';
}

/** Decodes the value at `start`. Strings are views of `buffer`, and integers are `bigint`. */
export function decode(buffer: Buffer, start = 0): MsgpackValue {
  if (endOfValue(buffer, start) === Infinity) {
    throw new MsgpackError('incomplete msgpack');
  }
  let at = start;
  function next(depth: number): MsgpackValue {
    if (depth > MAX_DEPTH) throw new MsgpackError('msgpack nested too deeply');
    const byte = buffer[at++];
    const [kind, width, fixed] = FORMATS[byte]!;
    const length = fixed + (width && buffer.readUIntBE(at, width));
    at += width;
    if (kind === 'array') return Array.from({ length }, () => next(depth + 1));
    if (kind === 'map') {
      const map = new Map<string, MsgpackValue>();
      for (let entry = 0; entry < length; entry++) {
        map.set(nextName(depth + 1), next(depth + 1));
      }
      return map;
    }
    at += length;
    return kind === 'scalar'
      ? scalar(byte, buffer, at - length, length)
      : buffer.subarray(at - length, at);
  }
  // Field names are most of a record, so short strings skip the view.
  function nextName(depth: number): string {
    const length = buffer[at] - 0xa0;
    if (length < 0 || length > 31) return String(next(depth));
    at += 1 + length;
    return buffer.toString('utf8', at - length, at);
  }
  return next(0);
}

function scalar(
  byte: number,
  buffer: Buffer,
  at: number,
  length: number,
): MsgpackValue {
  if (byte < 0x80) return BigInt(byte);
  if (byte >= 0xe0) return BigInt(byte - 0x100);
  if (length === 0) return byte === 0xc0 ? null : byte === 0xc3;
  if (byte === 0xca) return buffer.readFloatBE(at);
  if (byte === 0xcb) return buffer.readDoubleBE(at);
  if (byte === 0xcf) return buffer.readBigUInt64BE(at);
  if (byte === 0xd3) return buffer.readBigInt64BE(at);
  return BigInt(
    byte < 0xd0 ? buffer.readUIntBE(at, length) : buffer.readIntBE(at, length),
  );
}

export type Fields = Map<string, MsgpackValue>;

export function fieldsOf(value: MsgpackValue | undefined): Fields {
  if (value instanceof Map) return value;
  throw new MsgpackError('a record is not a map');
}

const NO_BYTES = Buffer.alloc(0);

export function bytesOf(fields: Fields, name: string): Buffer {
  const value = fields.get(name) ?? NO_BYTES;
  if (Buffer.isBuffer(value)) return value;
  throw new MsgpackError(`the field ${name} is not a string`);
}

export function text(fields: Fields, name: string): string {
  return fields.has(name) ? bytesOf(fields, name).toString() : '';
}
