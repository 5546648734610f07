import { Readable } from 'node:stream';
import { tooLargeError } from '../upstream/tooLarge';

/** The whole body, if it has at most `maxBytes`; else throws `too-large` and closes the stream. */
export async function readBody(
  stream: Readable,
  maxBytes: number,
): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > maxBytes) throw tooLargeError(maxBytes);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks, size);
}
