import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Readable } from 'node:stream';
import { RawData } from 'ws';

/** A WebSocket's message as one buffer. */
export function frameToBuffer(data: RawData): Buffer {
  if (Array.isArray(data)) return Buffer.concat(data);
  return Buffer.isBuffer(data) ? data : Buffer.from(data);
}

/** The error for a response of more than `maxBytes`. */
export function tooLargeError(maxBytes: number): GatewayError {
  return new GatewayError(
    'too-large',
    `The response exceeds ${maxBytes} bytes.`,
  );
}

/** Reads a body. Above `maxBytes`, closes the stream and throws `too-large`. */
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

/**
 * Throws `malformed` without the parser's message, which would quote the body.
 */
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

/**
 * Removes control characters and limits the length. Returns `undefined` for
 * blank text.
 */
export function truncateMessage(text: string): string | undefined {
  const clean = text.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim();
  if (!clean) return undefined;
  return clean.length > MAX_LENGTH ? `${clean.slice(0, MAX_LENGTH)}…` : clean;
}
