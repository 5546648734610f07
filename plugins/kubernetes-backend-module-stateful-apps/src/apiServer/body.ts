import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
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
 * Like `readBody`, for a response that may be compressed with gzip. `maxBytes`
 * also limits the decompressed size.
 */
export async function readDecodedBody(
  response: IncomingMessage,
  maxBytes: number,
): Promise<Buffer> {
  const body = await readBody(response, maxBytes);
  if (response.headers['content-encoding'] !== 'gzip') return body;
  try {
    // The size limit keeps this short, and the thread pool would cost more.
    return gunzipSync(body, { maxOutputLength: maxBytes });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') {
      throw tooLargeError(maxBytes);
    }
    throw new GatewayError(
      'malformed',
      'The response is not valid gzip. Check for a proxy that alters responses between the pod and this backend.',
    );
  }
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
