import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';

type Files = Record<string, string | undefined>;

/** A gzipped tar archive of these files. */
async function archiveOf(files: Files): Promise<Buffer> {
  const archive = pack();
  for (const [name, text] of Object.entries(files)) {
    if (text !== undefined) archive.entry({ name }, text);
  }
  archive.finalize();
  return gzipSync(await buffer(archive));
}

/** What `save` returns for a server's data directory. */
export function consulData(nodeId: string, files: Files = {}): Promise<Buffer> {
  return archiveOf({
    'raft/peers.info': 'As Consul writes it.',
    'raft/wal/1.wal': 'entries '.repeat(100),
    'node-id': nodeId,
    ...files,
  });
}

/**
 * The output of `consul snapshot save`. The checksums ignore `changes`, so
 * changes corrupt it.
 */
export function consulSnapshot(
  changes: Files = {},
  index = 40,
): Promise<Buffer> {
  const files = { 'meta.json': `{"Index":${index}}`, 'state.bin': 'records' };
  const sums = Object.entries(files).map(([name, text]) => {
    const sum = createHash('sha256').update(text).digest('hex');
    return `${sum}  ${name}\n`;
  });
  return archiveOf({ ...files, SHA256SUMS: sums.join(''), ...changes });
}
