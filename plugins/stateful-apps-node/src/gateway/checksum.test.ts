import { sealed, unsealed } from './checksum';

async function* chunksOf(bytes: Buffer, size: number) {
  for (let at = 0; at < bytes.length; at += size) {
    yield bytes.subarray(at, at + size);
  }
}

async function all(chunks: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const list: Uint8Array[] = [];
  for await (const chunk of chunks) list.push(chunk);
  return Buffer.concat(list);
}

describe('a stream with a checksum', () => {
  const content = Buffer.from('the data of a server, '.repeat(20));

  it.each([1, 7, 32, 1000])('is read unchanged in chunks of %i', async size => {
    for (const bytes of [content, Buffer.alloc(0)]) {
      const sent = await all(sealed(chunksOf(bytes, size)));
      expect(await all(unsealed(chunksOf(sent, size)))).toEqual(bytes);
    }
  });

  it('is rejected if it is truncated or altered', async () => {
    const sent = await all(sealed(chunksOf(content, 50)));
    const other = Buffer.from(sent);
    other[9] += 1;
    for (const broken of [
      other,
      ...Array.from({ length: sent.length }, (_, end) => sent.subarray(0, end)),
    ]) {
      await expect(all(unsealed(chunksOf(broken, 50)))).rejects.toThrow(
        /closed before all data/,
      );
    }
  });
});
