import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/**
 * Reads the decoded body. Above `maxBytes`, cancels it and throws `too-large`.
 */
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
  /** Maximum line length in bytes. */
  maxBytes: number;
  /** Truncates longer lines instead of skipping them. */
  cut?: boolean;
  /** Called with the size of each skipped line, after its end. */
  onSkippedLine?: (bytes: number) => void;
}

const NEWLINE = 10;

/**
 * Splits a byte stream into lines, without newlines. It never buffers more than
 * `maxBytes` of a line. Empty lines and an unterminated last line are dropped.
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

/**
 * Keeps the error of a request body's source, because fetch only reports that
 * the request failed.
 */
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
