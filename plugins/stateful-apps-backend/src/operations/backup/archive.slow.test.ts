import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { consulData } from '../../__testUtils__/archives';
import { readArchive } from './archive';

const MIB = 1024 ** 2;

jest.setTimeout(60_000);

async function* streamOf(...parts) {
  yield* parts;
}

/** The gzipped tar header of an entry that claims this size; no content follows. */
function headerClaiming(size) {
  const header = Buffer.alloc(512);
  header.write('raft/raft.db');
  header.write(size.toString(8).padStart(12, '0'), 124);
  header.write(' '.repeat(8), 148);
  header.write('0', 156);
  header.write('ustar\x0000', 257);
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(6, '0')} `, 148);
  return gzipSync(header);
}

async function emptyFiles(count, prefix = 'raft/') {
  const archive = pack();
  const packed = buffer(archive);
  for (let file = 0; file < count; file += 1) {
    archive.entry({ name: `${prefix}${file}` }, '');
  }
  archive.finalize();
  return gzipSync(await packed);
}

describe('readArchive', () => {
  it('keeps the content only of the files that are checked', async () => {
    const archive = await consulData('id', {
      'raft/small': 'x'.repeat(60_000),
    });
    const files = await readArchive(streamOf(archive));
    expect([...files].filter(([, { text }]) => text)).toEqual([
      ['node-id', { sha256: expect.any(String), text: 'id' }],
    ]);
  });

  it('accepts 10,000 entries and refuses more', async () => {
    const files = await readArchive(streamOf(await emptyFiles(10_000)));
    expect(files.size).toBe(10_000);
    await expect(
      readArchive(streamOf(await emptyFiles(10_001))),
    ).rejects.toThrow('more than 10000 entries');
  });

  it('refuses more than 64 GiB by the headers, without unpacking them', async () => {
    const small = gzipSync(Buffer.alloc(512));
    const archive = streamOf(
      headerClaiming(512),
      small,
      headerClaiming(64 * 1024 * MIB - 1),
    );
    await expect(readArchive(archive)).rejects.toThrow('more than 64 GiB');
  });

  it.each([
    ['long file names', () => emptyFiles(40, 'x'.repeat(MIB))],
    ['padding', async () => gzipSync(Buffer.alloc(40 * MIB))],
  ])('stops reading %s after 32 MiB', async (_, archive) => {
    await expect(readArchive(streamOf(await archive()))).rejects.toThrow(
      'more than 32 MiB of headers',
    );
  });

  it('does not count a preallocated Raft log as padding', async () => {
    const zeros = Array(128).fill(gzipSync(Buffer.alloc(MIB)));
    const archive = streamOf(headerClaiming(128 * MIB), ...zeros);
    expect([...(await readArchive(archive)).keys()]).toEqual(['raft/raft.db']);
  });
});
