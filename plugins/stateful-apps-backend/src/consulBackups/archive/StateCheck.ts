import { InvalidSnapshotError } from './archive';
import { FORMATS } from './msgpack';

/** Consul encodes the records of every type up to this one as a struct or as bytes. */
const LAST_KNOWN_TYPE = 42;

/**
 * Checks what every version of Consul requires of `state.bin`: a header, then
 * records of one type byte and one complete msgpack value. It keeps no record
 * in memory, so it accepts any size and any type that a newer Consul adds.
 */
export class StateCheck {
  #offset = 0;
  /** Of the current record. Undefined in the header. */
  #type?: number;
  #isFirstValue = true;
  /** Values that the current record still lacks. */
  #values = 1;
  /** Bytes of the current value that are still to come. */
  #skip = 0;
  /** The length field that is being read. */
  #length?: { format: Format; width: number; value: number };

  /** @throws InvalidSnapshotError */
  push(chunk: Buffer): void {
    let at = 0;
    while (at < chunk.length) {
      if (this.#skip > 0) {
        const skipped = Math.min(this.#skip, chunk.length - at);
        this.#skip -= skipped;
        at += skipped;
      } else if (this.#length) {
        this.#readLength(this.#length, chunk[at++]);
      } else if (this.#values > 0) {
        this.#startValue(chunk[at], this.#offset + at++);
      } else {
        this.#type = chunk[at++];
        this.#values = 1;
        this.#isFirstValue = true;
      }
    }
    this.#offset += chunk.length;
  }

  /** @throws InvalidSnapshotError */
  end(): void {
    if (this.#offset === 0) throw rejected('is empty');
    if (this.#values > 0 || this.#skip > 0 || this.#length) {
      throw rejected('ends in the middle of a record');
    }
  }

  #startValue(byte: number, offset: number): void {
    const format = FORMATS[byte];
    if (offset === 0) checkHeader(byte);
    const isScalarRecord =
      this.#isFirstValue &&
      format?.[0] === 'scalar' &&
      (this.#type ?? 0) <= LAST_KNOWN_TYPE;
    if (!format || isScalarRecord) {
      throw rejected(`has an invalid record at byte ${offset}`);
    }
    this.#isFirstValue = false;
    this.#values--;
    const [, width] = format;
    if (width > 0) this.#length = { format, width, value: 0 };
    else this.#expect(format, 0);
  }

  #readLength(
    length: { format: Format; width: number; value: number },
    byte: number,
  ): void {
    length.value = length.value * 256 + byte;
    if (--length.width > 0) return;
    this.#length = undefined;
    this.#expect(length.format, length.value);
  }

  #expect([kind, , fixed]: Format, length: number): void {
    if (kind === 'map') this.#values += 2 * (fixed + length);
    else if (kind === 'array') this.#values += fixed + length;
    else this.#skip = fixed + length;
  }
}

type Format = NonNullable<(typeof FORMATS)[number]>;

function checkHeader(byte: number): void {
  // Consul's header is a map with LastIndex. Nomad uses the same archive, with an empty map.
  if (byte !== 0x80 && FORMATS[byte]?.[0] === 'map') return;
  throw new InvalidSnapshotError(
    "state.bin does not start with Consul's header",
    'It is damaged, or it is a snapshot of Vault or Nomad. Upload a file from `consul snapshot save`.',
  );
}

function rejected(problem: string): InvalidSnapshotError {
  return new InvalidSnapshotError(
    `state.bin ${problem}`,
    'Consul cannot restore it. Upload another snapshot.',
  );
}
