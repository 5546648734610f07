import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract, Extract } from 'tar-stream';

const MIB = 1024 ** 2;

/** A data directory has a few dozen files, and a snapshot has three. */
const MAX_ENTRIES = 10_000;
const MAX_UNPACKED_GIB = 64;

/** Bytes outside file contents. This also bounds the memory that file names take. */
const MAX_HEADER_MIB = 32;

/** The files whose content is needed; of all others only the digest is kept. */
const TEXT_FILES = new Set(['node-id', 'meta.json', 'SHA256SUMS']);
const MAX_TEXT_BYTES = 64 * 1024;

/** Consul preallocates 64 MiB of zeros for its log, which is slow in zlib's default 16 KiB pieces. */
const PIECE_BYTES = MIB;

/** One file of an archive. */
interface ArchivedFile {
  /** Hexadecimal. */
  sha256: string;
  /** Only for `node-id`, `meta.json` and `SHA256SUMS`, up to 64 KiB. */
  text?: string;
}

/**
 * Reads a gzipped tar archive in bounded memory.
 *
 * @returns its files by name, without a leading `./`.
 * @throws Error if the archive is incomplete or exceeds a limit.
 */
export async function readArchive(
  bytes: AsyncIterable<Uint8Array>,
): Promise<Map<string, ArchivedFile>> {
  const archive = extract();
  let headerBytes = 0;
  async function* limitHeaders(unpacked: AsyncIterable<Uint8Array>) {
    for await (const piece of unpacked) {
      headerBytes += piece.length;
      if (headerBytes > MAX_HEADER_MIB * MIB) {
        throw new Error(
          `The archive has more than ${MAX_HEADER_MIB} MiB of headers and padding.`,
        );
      }
      yield piece;
    }
  }
  const [files] = await Promise.all([
    readFiles(archive, contentBytes => {
      headerBytes -= contentBytes;
    }),
    pipeline(
      Readable.from(bytes),
      createGunzip({ chunkSize: PIECE_BYTES }),
      limitHeaders,
      archive,
    ),
  ]);
  return files;
}

async function readFiles(
  archive: Extract,
  onContent: (bytes: number) => void,
): Promise<Map<string, ArchivedFile>> {
  const files = new Map<string, ArchivedFile>();
  let entries = 0;
  let unpacked = 0;
  for await (const entry of archive) {
    const name = entry.header.name.replace(/^\.\//, '');
    const { size = 0 } = entry.header;
    entries += 1;
    unpacked += Math.abs(size);
    const error = limitError(entries, unpacked);
    if (error) {
      // Otherwise the pipeline reports only a premature close.
      archive.destroy(error);
      throw error;
    }
    const isText = TEXT_FILES.has(name) && size <= MAX_TEXT_BYTES;
    const hash = createHash('sha256');
    const parts: Uint8Array[] = [];
    for await (const part of entry as AsyncIterable<Uint8Array>) {
      onContent(part.length);
      hash.update(part);
      if (isText) parts.push(part);
    }
    files.set(name, {
      sha256: hash.digest('hex'),
      ...(isText && { text: Buffer.concat(parts).toString('utf8') }),
    });
  }
  return files;
}

function limitError(entries: number, unpacked: number): Error | undefined {
  if (entries > MAX_ENTRIES) {
    return new Error(`The archive has more than ${MAX_ENTRIES} entries.`);
  }
  // Negated, so that a size that is not a number is refused too.
  if (!(unpacked <= MAX_UNPACKED_GIB * 1024 * MIB)) {
    return new Error(
      `The archive unpacks to more than ${MAX_UNPACKED_GIB} GiB.`,
    );
  }
  return undefined;
}

/**
 * Reads a saved archive to its end and checks its contents.
 *
 * @throws Error that names the problem.
 */
export async function checkArchive(
  bytes: AsyncIterable<Uint8Array>,
  expected: { data: { nodeId: string } } | 'snapshot',
): Promise<void> {
  const files = await readArchive(bytes);
  if (expected === 'snapshot') checkSnapshot(files);
  else checkData(files, expected.data);
}

/** The copy is complete, so another attempt has the same result. */
export class WrongDataError extends Error {}

function checkData(
  files: ReadonlyMap<string, ArchivedFile>,
  { nodeId }: { nodeId: string },
): void {
  const found = files.get('node-id')?.text?.trim();
  if (found !== nodeId) {
    throw new WrongDataError(
      found === undefined
        ? 'It has no node-id.'
        : `It is the copy of another server. Its node-id is not ${nodeId}.`,
    );
  }
  if (!files.has('raft/peers.info')) {
    throw new WrongDataError(
      'It has no raft/peers.info, so Consul would delete peers.json without reading it and recover nothing.',
    );
  }
}

/** A snapshot includes the checksums of its files. */
function checkSnapshot(files: ReadonlyMap<string, ArchivedFile>): void {
  const sums = files.get('SHA256SUMS')?.text ?? '';
  for (const name of ['meta.json', 'state.bin']) {
    const sum = files.get(name)?.sha256;
    if (!sum || !sums.includes(`${sum}  ${name}`)) {
      throw new Error(`Its ${name} is missing or does not match its checksum.`);
    }
  }
}
