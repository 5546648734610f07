import { createHash, randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import {
  buildSnapshot,
  keyRecord,
  snapshotFiles,
  stateOf,
  streamOf,
  tarOf,
} from '../../__testUtils__/snapshots';
import { InvalidSnapshotError } from './archive';
import { inspectSnapshot } from './inspectSnapshot';

const STATE = stateOf([keyRecord('a', randomBytes(2000))]);
const [META, STATE_FILE, SUMS] = snapshotFiles(STATE);

const archive = async files => gzipSync(await tarOf(files));
const inspect = async bytes => inspectSnapshot(streamOf(await bytes));
const server = version => [
  0,
  { Datacenter: 'eu', Service: { Service: 'consul', Meta: { version } } },
];

describe('inspectSnapshot', () => {
  it.each([1, 7, 1 << 20])('counts records in chunks of %i', async size => {
    const records = [
      [0, { Node: 'n', Service: null, Check: null }],
      [0, { Node: 'n', Service: null, Check: { CheckID: 'c' } }],
      keyRecord('a', 'x'),
      [5, { Key: 'deleted' }],
      [17, {}],
      [60, [1, 2]],
    ];
    const bytes = await buildSnapshot(records);
    expect(await inspectSnapshot(streamOf(bytes, size))).toEqual({
      index: 7,
      term: 2,
      stateBytes: stateOf(records).length,
      bytes: bytes.length,
      sha256: createHash('sha256').update(bytes).digest('hex'),
      counts: {
        ...{ keys: 1, tokens: 1, policies: 0, configEntries: 0 },
        ...{ nodes: 1, checks: 1, tombstones: 1, type60: 1 },
      },
    });
  });

  it('counts records that span many chunks', async () => {
    const records = [700_000, 3, 3_000_000, 300_000].map((size, at) =>
      keyRecord(`k${at}`, Buffer.alloc(size, 0xc1)),
    );
    expect((await inspect(buildSnapshot(records))).counts.keys).toBe(4);
  });

  it('reports the highest server version, and Enterprise records', async () => {
    const records = [server('1.9.3'), server('1.14.11'), [64, {}], [200, {}]];
    expect(await inspect(buildSnapshot(records))).toMatchObject({
      version: '1.14.11',
      datacenter: 'eu',
      edition: 'enterprise',
      counts: { enterprise: 2 },
    });
  });

  it.each([
    ['JSON', Buffer.from('{"kv":[]}')],
    ['empty', Buffer.alloc(0)],
    ['cut within a record', STATE.subarray(0, -5)],
    ['invalid msgpack', Buffer.concat([STATE, Buffer.of(2, 0xc1)])],
    ['one huge record', stateOf([keyRecord('a', Buffer.alloc(17 << 20))])],
  ])('omits the counts if state.bin is %s', async (_, state) => {
    const summary = await inspect(archive(snapshotFiles(state)));
    expect(summary.index).toBe(7);
    expect(summary).not.toHaveProperty('counts');
  });

  it.each([
    ['it is empty', () => Buffer.alloc(0)],
    ['it is not a gzip file', () => Buffer.from('[{"key":"a"}]')],
    ['tar archive is corrupt', () => gzipSync(Buffer.alloc(2000, 'x'))],
    ['SHA256SUMS is missing', () => archive([META, STATE_FILE])],
    ['contains meta.json twice', () => archive([META, META])],
    ['unexpected entry "../x"', () => archive([META, ['../x', STATE]])],
    [
      'state.bin does not match its checksum',
      () => archive([META, ['state.bin', Buffer.from(STATE).reverse()], SUMS]),
    ],
    [
      'meta.json exceeds the limit',
      () => archive([['meta.json', Buffer.alloc(300_000)]]),
    ],
    ['no valid Index', () => archive(snapshotFiles(STATE, { Index: '7' }))],
    ['meta.json specifies 1', () => archive(snapshotFiles(STATE, { Size: 1 }))],
    [
      'unpacks to more than its files',
      async () => {
        const tar = await tarOf([META, STATE_FILE, SUMS]);
        return gzipSync(Buffer.concat([tar, Buffer.alloc(8 << 20)]));
      },
    ],
    [
      'data follows the end',
      async () => Buffer.concat([await buildSnapshot([]), Buffer.alloc(9)]),
    ],
  ])('refuses a file and says: %s', async (cause, make) => {
    const result = inspect(make());
    await expect(result).rejects.toThrow(InvalidSnapshotError);
    await expect(result).rejects.toThrow(cause);
  });

  it('refuses a file that is cut at any byte', async () => {
    const bytes = await buildSnapshot([keyRecord('a', 'x')]);
    for (let length = 1; length < bytes.length; length++) {
      await expect(inspect(bytes.subarray(0, length))).rejects.toThrow(
        `truncated after ${length} bytes`,
      );
    }
  });

  it('refuses a file with a wrong gzip checksum', async () => {
    const bytes = await buildSnapshot([]);
    bytes[bytes.length - 6] ^= 1;
    await expect(inspect(bytes)).rejects.toThrow('gzip stream is corrupt');
  });

  it.each([0, 1000, Infinity])(
    'rethrows an error of the stream after %d bytes',
    async length => {
      const error = new Error('connection reset');
      const bytes = await archive([META, STATE_FILE, SUMS]);
      async function* broken() {
        yield bytes.subarray(0, length);
        throw error;
      }
      await expect(inspectSnapshot(broken())).rejects.toBe(error);
    },
  );

  it('closes the stream of a file that it refuses', async () => {
    let close;
    const closed = new Promise(resolve => (close = resolve));
    const start = await archive([['other', STATE]]);
    async function* endless() {
      try {
        for (;;) yield start;
      } finally {
        close('closed');
      }
    }
    await expect(inspectSnapshot(endless())).rejects.toThrow('unexpected');
    expect(await closed).toBe('closed');
  });
});
