import { ArchivedFile, readArchive } from './archive';

/**
 * Reads a saved archive to its end, and looks whether it is what it should be.
 *
 * @throws Error that says what is wrong with it.
 */
export async function checkArchive(
  bytes: AsyncIterable<Uint8Array>,
  expected: { data: { nodeId: string } } | 'snapshot',
): Promise<void> {
  const files = await readArchive(bytes);
  if (expected === 'snapshot') checkSnapshot(files);
  else checkData(files, expected.data);
}

function checkData(
  files: ReadonlyMap<string, ArchivedFile>,
  { nodeId }: { nodeId: string },
): void {
  const found = files.get('node-id')?.text?.trim();
  if (found !== nodeId) {
    throw new Error(
      found === undefined
        ? 'It has no node-id.'
        : 'It is the copy of another server.',
    );
  }
  if (!files.has('raft/peers.info')) {
    throw new Error(
      'It has no raft/peers.info: Consul would delete peers.json unread, and recover nothing.',
    );
  }
}

/** Consul puts the sums of its files beside them. */
function checkSnapshot(files: ReadonlyMap<string, ArchivedFile>): void {
  const sums = files.get('SHA256SUMS')?.text ?? '';
  for (const name of ['meta.json', 'state.bin']) {
    const sum = files.get(name)?.sha256;
    if (!sum || !sums.includes(`${sum}  ${name}`)) {
      throw new Error(`Its ${name} is missing, or is not what was saved.`);
    }
  }
}
