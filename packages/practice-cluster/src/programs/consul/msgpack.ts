/**
 * msgpack as Consul writes it: text and binary data is both strings. Undefined
 * fields are omitted.
 */
export function encodeMsgpack(value: unknown): Buffer {
  if (value === null) return Buffer.of(0xc0);
  if (typeof value === 'boolean') return Buffer.of(value ? 0xc3 : 0xc2);
  if (typeof value === 'number' || typeof value === 'bigint') {
    if (value < 0x80) return Buffer.of(Number(value));
    const bytes = Buffer.alloc(9, 0xcf);
    bytes.writeBigUInt64BE(BigInt(value), 1);
    return bytes;
  }
  if (typeof value === 'string' || value instanceof Uint8Array) {
    const bytes = Buffer.from(value as Uint8Array);
    return Buffer.concat([header(bytes.length, 0xa0, 0xdb), bytes]);
  }
  if (Array.isArray(value)) {
    const items = value.map(encodeMsgpack);
    return Buffer.concat([header(items.length, 0x90, 0xdd), ...items]);
  }
  const fields = Object.entries(value as object).filter(
    ([, field]) => field !== undefined,
  );
  return Buffer.concat([
    header(fields.length, 0x80, 0xdf),
    ...fields.flat().map(encodeMsgpack),
  ]);
}

function header(length: number, short: number, long: number): Buffer {
  if (length < 16) return Buffer.of(short + length);
  const bytes = Buffer.alloc(5, long);
  bytes.writeUInt32BE(length, 1);
  return bytes;
}

/** Decodes one value after another. Strings are returned as buffers. Throws on invalid input. */
export class MsgpackReader {
  offset = 0;

  constructor(private readonly bytes: Buffer) {}

  byte(): number {
    return this.take(1)[0];
  }

  value(): any {
    const byte = this.byte();
    if (byte < 0x80) return byte;
    if (byte < 0x90) return this.map(byte - 0x80);
    if (byte < 0xa0) return this.array(byte - 0x90);
    if (byte < 0xc0) return this.take(byte - 0xa0);
    if (byte >= 0xe0) return byte - 0x100;
    if (byte === 0xc0) return null;
    if (byte === 0xc2 || byte === 0xc3) return byte === 0xc3;
    if (byte === 0xca) return this.take(4).readFloatBE();
    if (byte === 0xcb) return this.take(8).readDoubleBE();
    // No field that is read here is negative, so the sign is ignored.
    if (byte >= 0xcc && byte <= 0xd3) return this.uint((byte - 0xcc) % 4);
    if (byte >= 0xd9 && byte <= 0xdb) return this.take(this.uint(byte - 0xd9));
    if (byte >= 0xde) return this.map(this.uint(byte - 0xdd));
    if (byte >= 0xdc) return this.array(this.uint(byte - 0xdb));
    throw new Error(`msgpack decode error: unrecognized byte ${byte}`);
  }

  private map(length: number): Record<string, unknown> {
    const entries = [];
    while (entries.length < length) {
      entries.push([String(this.value()), this.value()]);
    }
    return Object.fromEntries(entries);
  }

  private array(length: number): unknown[] {
    const items = [];
    while (items.length < length) items.push(this.value());
    return items;
  }

  private uint(sizeExponent: number): number {
    const bytes = this.take(2 ** sizeExponent);
    return bytes.length === 8
      ? Number(bytes.readBigUInt64BE())
      : bytes.readUIntBE(0, bytes.length);
  }

  private take(length: number): Buffer {
    this.offset += length;
    if (this.offset > this.bytes.length) throw new Error('unexpected EOF');
    return this.bytes.subarray(this.offset - length, this.offset);
  }
}
