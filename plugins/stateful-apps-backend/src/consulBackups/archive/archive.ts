import { InputError } from '@backstage/errors';
import { createHash } from 'node:crypto';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract, Extract } from 'tar-stream';
import { SnapshotSummary } from '../types';

/** The bytes are not a complete Consul snapshot. The message names the cause. */
export class InvalidSnapshotError extends InputError {
  /** @param fix - What a user who has uploaded the file can do. */
  constructor(
    cause: string,
    readonly fix = 'Upload a file from `consul snapshot save`.',
  ) {
    super(`The file is not a valid Consul snapshot: ${cause}.`);
  }
}

const FILES = ['meta.json', 'state.bin', 'SHA256SUMS'];
const MAX_STATE_GIB = 16;
const MAX_SMALL_FILE_BYTES = 256 * 1024;
/** Room beside `state.bin` for the other files, tar's headers and read-ahead. */
const MAX_OVERHEAD_BYTES = 4 * 1024 ** 2;
/** Bounds the synchronous work between two turns of the event loop. */
const CHUNK_BYTES = 256 * 1024;

interface ArchivedFile {
  size: number;
  sha256: string;
  text: string;
}

/** The compressed input: measures it, and remembers its own failure. */
class Source {
  size = 0;
  hasEnded = false;
  isGzip = false;
  error?: unknown;
  readonly #hash = createHash('sha256');

  constructor(private readonly bytes: AsyncIterable<Uint8Array>) {}

  async *chunks(): AsyncGenerator<Uint8Array> {
    for await (const chunk of this.#read()) {
      for (let at = 0; at < chunk.length; at += CHUNK_BYTES) {
        const part = chunk.subarray(at, at + CHUNK_BYTES);
        if (this.size === 0)
          this.isGzip = part[0] === 0x1f && (part[1] ?? 0x8b) === 0x8b;
        this.#hash.update(part);
        this.size += part.length;
        yield part;
      }
    }
    this.hasEnded = true;
  }

  sha256(): string {
    return this.#hash.digest('hex');
  }

  async *#read(): AsyncGenerator<Uint8Array> {
    try {
      yield* this.bytes;
    } catch (error) {
      this.error = error;
      throw error;
    }
  }
}

/**
 * Yields the contents of `state.bin`, and returns once the whole archive has
 * passed the checks that Consul makes before a restore. An error of `bytes`
 * is rethrown unchanged.
 *
 * @param stateCheck - Sees `state.bin`, and can refuse the snapshot.
 */
export async function* readState(
  bytes: AsyncIterable<Uint8Array>,
  stateCheck?: { push(chunk: Buffer): void; end(): void },
): AsyncGenerator<Buffer, Omit<SnapshotSummary, 'counts'>> {
  const source = new Source(bytes);
  const gunzip = createGunzip({ chunkSize: CHUNK_BYTES });
  const tar = extract();
  let allowance = MAX_OVERHEAD_BYTES;
  async function* limit(chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) {
      allowance -= chunk.length;
      if (allowance < 0) {
        throw new InvalidSnapshotError('it unpacks to more than its files');
      }
      yield chunk;
    }
    // zlib stops silently at trailing bytes, which Consul refuses.
    if (!source.hasEnded || gunzip.bytesWritten < source.size) {
      throw trailingData();
    }
  }
  // Reported last, because damage to the archive also breaks the records and is the better explanation.
  let stateError: unknown;
  function checkState(chunk: Buffer): void {
    try {
      if (!stateError) stateCheck?.push(chunk);
    } catch (error) {
      stateError = error;
    }
  }
  let pipeError: unknown;
  const piped = pipeline(source.chunks(), gunzip, limit, tar).catch(error => {
    pipeError = error;
  });

  try {
    const files = yield* readFiles(
      tar,
      size => (allowance += size),
      checkState,
    );
    await piped;
    if (pipeError) throw pipeError;
    checkSums(files);
    if (stateError) throw stateError;
    stateCheck?.end();
    return { ...readMeta(files), bytes: source.size, sha256: source.sha256() };
  } catch (error) {
    if (error instanceof InvalidSnapshotError) throw error;
    throw source.error ?? explain(pipeError ?? error, source);
  } finally {
    tar.destroy();
    gunzip.destroy();
  }
}

async function* readFiles(
  tar: Extract,
  onState: (size: number) => void,
  onStateChunk: (chunk: Buffer) => void,
): AsyncGenerator<Buffer, Map<string, ArchivedFile>> {
  const files = new Map<string, ArchivedFile>();
  for await (const entry of tar) {
    const { name, size = 0, type } = entry.header;
    const isState = name === 'state.bin';
    if (!FILES.includes(name) || type !== 'file') throw unexpectedEntry(name);
    if (files.has(name)) {
      throw new InvalidSnapshotError(`it contains ${name} twice`);
    }
    if (size > (isState ? MAX_STATE_GIB * 1024 ** 3 : MAX_SMALL_FILE_BYTES)) {
      const max = isState
        ? `${MAX_STATE_GIB} GiB`
        : `${MAX_SMALL_FILE_BYTES / 1024} KiB`;
      throw new InvalidSnapshotError(`${name} exceeds the limit of ${max}`);
    }
    if (isState) onState(size);

    const hash = createHash('sha256');
    const kept: Buffer[] = [];
    for await (const chunk of entry as AsyncIterable<Buffer>) {
      hash.update(chunk);
      if (isState) {
        onStateChunk(chunk);
        yield chunk;
      } else {
        kept.push(chunk);
      }
    }
    const text = Buffer.concat(kept).toString();
    files.set(name, { size, sha256: hash.digest('hex'), text });
  }
  return files;
}

function trailingData(): InvalidSnapshotError {
  return new InvalidSnapshotError(
    'data follows the end of the gzip stream',
    'A command has probably printed a message into the file. Save the snapshot to a file instead of /dev/stdout, and copy that file with `kubectl cp`.',
  );
}

function unexpectedEntry(name: string): InvalidSnapshotError {
  if (name === 'SHA256SUMS.sealed') {
    return new InvalidSnapshotError(
      "it is a snapshot of Vault's integrated storage",
      'Restore it with `vault operator raft snapshot restore`.',
    );
  }
  const shown = JSON.stringify(name.slice(0, 100));
  return new InvalidSnapshotError(
    `it is a tar archive with the unexpected entry ${shown}`,
    'If the archive contains a snapshot, extract it and upload that file. For a copy of a data directory, start a Consul server on it and upload the result of `consul snapshot save`.',
  );
}

function checkSums(files: Map<string, ArchivedFile>): void {
  const missing = FILES.find(name => !files.has(name));
  if (missing) throw new InvalidSnapshotError(`${missing} is missing`);
  const lines = files.get('SHA256SUMS')!.text.trimEnd().split(/\r?\n/);
  for (const name of ['meta.json', 'state.bin']) {
    if (!lines.includes(`${files.get(name)!.sha256}  ${name}`)) {
      throw new InvalidSnapshotError(
        `${name} does not match its checksum in SHA256SUMS`,
      );
    }
  }
  if (lines.length !== 2) {
    throw new InvalidSnapshotError('SHA256SUMS lists other files');
  }
}

function readMeta(
  files: Map<string, ArchivedFile>,
): Pick<SnapshotSummary, 'index' | 'term' | 'stateBytes' | 'takenAtMs'> {
  let meta;
  try {
    meta = JSON.parse(files.get('meta.json')!.text);
  } catch {
    throw new InvalidSnapshotError('meta.json is not JSON');
  }
  for (const field of ['Index', 'Term', 'Size']) {
    if (!Number.isSafeInteger(meta?.[field]) || meta[field] < 0) {
      throw new InvalidSnapshotError(`meta.json has no valid ${field}`);
    }
  }
  if (![0, 1].includes(meta.Version ?? 0)) {
    throw new InvalidSnapshotError('meta.json has an unsupported Version');
  }
  if (typeof (meta.ID ?? '') !== 'string') {
    throw new InvalidSnapshotError('meta.json has no valid ID');
  }
  const { size } = files.get('state.bin')!;
  if (meta.Size !== size) {
    throw new InvalidSnapshotError(
      `state.bin has ${size} bytes, but meta.json specifies ${meta.Size}`,
    );
  }
  // Raft names a snapshot <term>-<index>-<milliseconds since the epoch>.
  const [, time] = /^\d+-\d+-(\d{13})$/.exec(meta.ID) ?? [];
  return {
    index: meta.Index,
    term: meta.Term,
    stateBytes: size,
    ...(time && { takenAtMs: Number(time) }),
  };
}

/** Converts an error of zlib or tar-stream, after `size` bytes of input. */
function explain(
  error: unknown,
  { size, isGzip }: Pick<Source, 'size' | 'isGzip'>,
): InvalidSnapshotError {
  if (error instanceof InvalidSnapshotError) return error;
  if (size === 0) return new InvalidSnapshotError('it is empty');
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === 'Z_BUF_ERROR') {
    return new InvalidSnapshotError(
      `it is truncated after ${size} bytes`,
      'Copy the file again, and compare its size with the original.',
    );
  }
  if (message === 'incorrect header check') {
    // zlib reads trailing bytes as the header of another gzip stream.
    return isGzip
      ? trailingData()
      : new InvalidSnapshotError(
          'it is not a gzip file',
          'Upload the file as `consul snapshot save` wrote it, and copy it out of a pod with `kubectl cp`. Undo a conversion first: `gzip` for an unpacked file, `base64 -d` for Base64, or `age -d` for a .snap.age file.',
        );
  }
  if (!code?.startsWith('Z_')) {
    return new InvalidSnapshotError(
      `its tar archive is corrupt (${message})`,
      'Upload the file as `consul snapshot save` wrote it. If it was gzipped again, run `gunzip` once.',
    );
  }
  return new InvalidSnapshotError(
    `its gzip stream is corrupt (${message})`,
    'A terminal or a transfer in text mode alters binary files. Copy the snapshot with `kubectl cp`, or use `kubectl exec` without -t.',
  );
}
