import { InputError } from '@backstage/errors';
import { pipeline, Transform } from 'node:stream';
import { constants, createGunzip, createGzip, gunzipSync } from 'node:zlib';
import { explain, InvalidSnapshotError } from '../snapshot/archive';

/** Enough to identify a file, and little enough to unpack in one call. */
const HEAD_BYTES = 4096;

type Bytes = AsyncIterable<Uint8Array>;

/**
 * The snapshot in an uploaded file. It undoes one layer that tools add or
 * remove without loss: a browser's gunzip, a script's second gzip, or Base64.
 *
 * @throws InvalidSnapshotError for any other file, after its first bytes.
 */
export async function* unwrapUpload(file: Bytes): AsyncGenerator<Uint8Array> {
  const iterator = file[Symbol.asyncIterator]();
  try {
    let start = Buffer.alloc(0);
    while (start.length < HEAD_BYTES) {
      const next = await iterator.next();
      if (next.done) break;
      start = Buffer.concat([start, next.value]);
    }
    const whole = (async function* rejoin() {
      yield start;
      yield* { [Symbol.asyncIterator]: () => iterator };
    })();
    yield* unwrap(whole, start.subarray(0, HEAD_BYTES));
  } finally {
    iterator.return?.().catch(() => {});
  }
}

/** Adds what to do to the reason why an upload is no snapshot. */
export function explainRefusal(error: InvalidSnapshotError): InputError {
  const { message, fix = 'Upload a file from `consul snapshot save`.' } = error;
  return new InputError(`${message} ${fix}`);
}

function unwrap(file: Bytes, head: Buffer): Bytes {
  if (isTar(head)) return through(file, createGzip({ level: 1 }));
  if (head.toString().trimStart().startsWith('H4sI')) return decodeBase64(file);
  if (isGzip(head))
    return isGzip(unpackStart(head)) ? through(file, createGunzip()) : file;
  throw new InvalidSnapshotError(
    head.length === 0 ? 'it is empty' : 'it is not a gzip file',
    'Upload a file from `consul snapshot save`, and copy it out of a pod with `kubectl cp`. Decrypt a .snap.age file first, with `age -d`.',
  );
}

function isGzip(head: Buffer): boolean {
  return head[0] === 0x1f && head[1] === 0x8b;
}

function isTar(head: Buffer): boolean {
  return head.toString('latin1', 257, 262) === 'ustar';
}

function unpackStart(head: Buffer): Buffer {
  try {
    const finishFlush = constants.Z_SYNC_FLUSH;
    return gunzipSync(head, { finishFlush }).subarray(0, HEAD_BYTES);
  } catch {
    return Buffer.alloc(0);
  }
}

async function* through(file: Bytes, zlib: Transform): Bytes {
  try {
    yield* pipeline(file, zlib, () => {});
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const { bytesWritten } = zlib as Transform & { bytesWritten: number };
    throw code?.startsWith('Z_')
      ? explain(error, { size: bytesWritten, isGzip: true })
      : error;
  }
}

/** Skips line breaks. The gzip checksum detects any other damage. */
async function* decodeBase64(file: Bytes): Bytes {
  let rest = '';
  for await (const chunk of file) {
    const text = Buffer.from(chunk).toString('latin1');
    const digits = rest + text.replace(/[^\w+/-]/g, '');
    const end = digits.length - (digits.length % 4);
    yield Buffer.from(digits.slice(0, end), 'base64');
    rest = digits.slice(end);
  }
  yield Buffer.from(rest, 'base64');
}
