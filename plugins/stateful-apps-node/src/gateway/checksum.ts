import { createHash } from 'node:crypto';
import { GatewayError } from './GatewayError';

/**
 * Appends a SHA-256 checksum to the bytes. Some proxies make a truncated
 * response look complete; `unsealed` detects that.
 *
 * @internal
 */
export async function* sealed(
  bytes: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const hash = createHash('sha256');
  for await (const chunk of bytes) {
    hash.update(chunk);
    yield chunk;
  }
  yield hash.digest();
}

const DIGEST_BYTES = 32;

/**
 * Removes and verifies the checksum of `sealed`. Throws at the end if it does
 * not match.
 *
 * @internal
 */
export async function* unsealed(
  bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const hash = createHash('sha256');
  let last = Buffer.alloc(0);
  for await (const chunk of bytes) {
    const all = Buffer.concat([last, chunk]);
    const end = Math.max(0, all.length - DIGEST_BYTES);
    last = all.subarray(end);
    if (end === 0) continue;
    const content = all.subarray(0, end);
    hash.update(content);
    yield content;
  }
  if (!hash.digest().equals(last)) {
    throw new GatewayError(
      'unreachable',
      'The connection closed before all data was received.',
    );
  }
}
