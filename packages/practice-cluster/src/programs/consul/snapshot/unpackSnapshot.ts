import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { unpackTar } from '../../archive/unpackTar';
import { decodeState } from '../raft/decodeState';
import { StateData } from '../raft/StateData';
import { SnapshotMeta } from './SnapshotMeta';

export interface SavedSnapshot {
  meta: SnapshotMeta;
  data: StateData;
}

/** The contents of a saved snapshot, or why it is invalid. */
export function unpackSnapshot(archive: Uint8Array): SavedSnapshot | string {
  if (archive[0] !== 0x1f || archive[1] !== 0x8b) {
    return 'failed to decompress snapshot: gzip: invalid header';
  }
  const entries = unpack(archive);
  if (!entries) return 'failed to read snapshot file: unexpected EOF';
  const files = new Map(entries.map(({ path, bytes }) => [path, bytes]));
  const read = (path: string) => Buffer.from(files.get(path) ?? []);
  const sums = String(read('SHA256SUMS'))
    .split('\n')
    .filter(line => line !== '');
  if (sums.length === 0) return 'failed checking integrity of snapshot: EOF';
  for (const sum of sums) {
    const [digest, path] = sum.split('  ');
    const hash = createHash('sha256').update(read(path)).digest('hex');
    if (hash !== digest) {
      return `failed checking integrity of snapshot: hash check failed for "${path}"`;
    }
  }
  try {
    return {
      meta: JSON.parse(String(read('meta.json'))),
      data: decodeState(read('state.bin')),
    };
  } catch (error) {
    return `failed to restore snapshot: ${(error as Error).message}`;
  }
}

function unpack(archive: Uint8Array) {
  try {
    return unpackTar(gunzipSync(archive));
  } catch {
    // Truncated or corrupted.
    return undefined;
  }
}
