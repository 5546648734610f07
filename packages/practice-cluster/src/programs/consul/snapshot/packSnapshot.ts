import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { packTar } from '../../archive/packTar';
import { encodeState } from '../raft/encodeState';
import { RaftSnapshot } from '../raft/LogEntry';
import { SnapshotMeta } from './SnapshotMeta';

/**
 * A snapshot in Consul's format: an archive of metadata, state and checksums.
 */
export function packSnapshot(
  snapshot: RaftSnapshot,
  now: number,
  datacenter: string,
): Uint8Array {
  const state = encodeState(snapshot.data, datacenter);
  const meta: SnapshotMeta = {
    Version: 1,
    ID: `${snapshot.term}-${snapshot.index}-${now}`,
    Index: snapshot.index,
    Term: snapshot.term,
    Configuration: {
      Servers: snapshot.configuration.map(({ id, address, voter }) => ({
        Suffrage: voter ? 0 : 1,
        ID: id,
        Address: address,
      })),
    },
    ConfigurationIndex: snapshot.configurationIndex,
    Size: state.length,
  };
  const files: Array<[string, Buffer]> = [
    ['meta.json', Buffer.from(JSON.stringify(meta))],
    ['state.bin', state],
  ];
  const sums = files.map(
    ([path, bytes]) =>
      `${createHash('sha256').update(bytes).digest('hex')}  ${path}\n`,
  );
  files.push(['SHA256SUMS', Buffer.from(sums.join(''))]);
  return gzipSync(
    packTar(files.map(([path, bytes]) => ({ path, bytes, modified: now }))),
  );
}
