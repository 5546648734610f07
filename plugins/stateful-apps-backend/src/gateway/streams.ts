import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/** The whole body, decoded, if it has at most `maxBytes`; else throws `too-large` and lets go of it. */
export async function readBytes(
  response: Response,
  maxBytes: number,
): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of response.body ?? []) {
    size += chunk.length;
    if (size > maxBytes) {
      throw new GatewayError(
        'too-large',
        `The response exceeds ${maxBytes} bytes.`,
      );
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks, size);
}

/** Limits of {@link readLines}. */
export interface ReadLinesOptions {
  /** Bytes of the longest line that is taken. */
  maxBytes: number;
  /** Whether the beginning of a line that is longer is taken, instead of nothing. */
  cut?: boolean;
  /** Told the size of each line that is left out, once it has passed. */
  onSkippedLine?: (bytes: number) => void;
}

const NEWLINE = 10;

/**
 * Lines of a byte stream, without their newlines; empty ones are left out. Of
 * a line that is too long no more is held than is taken. What follows the last
 * newline is a line that broke off, and is left out too.
 */
export async function* readLines(
  chunks: AsyncIterable<Uint8Array>,
  { maxBytes, cut = false, onSkippedLine }: ReadLinesOptions,
): AsyncGenerator<string, void, undefined> {
  let pieces: Buffer[] = [];
  let size = 0;
  const take = (piece: Buffer) => {
    const room = maxBytes - size;
    size += piece.length;
    if (size <= maxBytes) pieces.push(piece);
    else if (!cut) pieces = [];
    else if (room > 0) pieces.push(piece.subarray(0, room));
  };
  for await (const bytes of chunks) {
    const chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    let start = 0;
    for (
      let end = chunk.indexOf(NEWLINE);
      end >= 0;
      end = chunk.indexOf(NEWLINE, start)
    ) {
      take(chunk.subarray(start, end));
      start = end + 1;
      if (size > maxBytes && !cut) {
        onSkippedLine?.(size);
      } else if (size > 0) {
        yield Buffer.concat(pieces).toString('utf8');
      }
      pieces = [];
      size = 0;
    }
    if (start < chunk.length) take(chunk.subarray(start));
  }
}

/** Remembers why the bytes themselves broke off: a request only says that it did. */
export class TracedBytes implements AsyncIterable<Uint8Array> {
  error: unknown;

  constructor(private readonly bytes: AsyncIterable<Uint8Array>) {}

  async *[Symbol.asyncIterator]() {
    try {
      yield* this.bytes;
    } catch (error) {
      this.error = error;
      throw error;
    }
  }
}
