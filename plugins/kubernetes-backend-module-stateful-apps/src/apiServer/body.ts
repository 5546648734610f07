import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Readable } from 'node:stream';
import { RawData } from 'ws';

/** A WebSocket's message as one buffer. */
export function frameToBuffer(data: RawData): Buffer {
  if (Array.isArray(data)) return Buffer.concat(data);
  return Buffer.isBuffer(data) ? data : Buffer.from(data);
}

/** What becomes of an answer with more than `maxBytes`. */
export function tooLargeError(maxBytes: number): GatewayError {
  return new GatewayError(
    'too-large',
    `The response exceeds ${maxBytes} bytes.`,
  );
}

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

/** What an API server answered; throws `malformed`, without the parser's words, which quote what it read. */
export function parseJson(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString('utf8'));
  } catch {
    throw new GatewayError(
      'malformed',
      "The response is not JSON. Check that the cluster's url points to its API server.",
    );
  }
}

const MAX_LENGTH = 500;

/** Words for a person, without control characters and not without end; undefined where there are none. */
export function truncateMessage(words: string): string | undefined {
  const clean = words.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim();
  if (!clean) return undefined;
  return clean.length > MAX_LENGTH ? `${clean.slice(0, MAX_LENGTH)}…` : clean;
}
