import { encodeMsgpack } from 'practice-cluster';
import { gzipSync } from 'node:zlib';
import {
  buildSnapshot,
  keyRecord,
  snapshotFiles,
  streamOf,
  tarOf,
} from '../../__testUtils__/snapshots';
import { digestSnapshot, readKeys } from './contents';

const MAX_FLAGS = BigInt('18446744073709551615');

async function digest(records, selection?) {
  return digestSnapshot(streamOf(await buildSnapshot(records)), selection);
}

async function keysOf(records, selection?) {
  const bytes = streamOf(await buildSnapshot(records));
  const keys = [];
  for await (const key of readKeys(bytes, selection)) keys.push(key);
  return keys;
}

function configEntry(Entry) {
  const parts = ['service-defaults', { Entry: { Name: 'web', ...Entry } }];
  return [22, Buffer.concat(parts.map(encodeMsgpack))];
}

describe('digestSnapshot', () => {
  it('digests the value and all 64 bits of the flags, but no lock state', async () => {
    const { records } = await digest([
      keyRecord('plain', 'x', { Flags: MAX_FLAGS }),
      keyRecord('locked', 'x', {
        ...{ Flags: MAX_FLAGS, Session: 's', LockIndex: 3, ModifyIndex: 9 },
      }),
      keyRecord('flags', 'x', { Flags: MAX_FLAGS - BigInt(1) }),
      keyRecord('value', 'y', { Flags: MAX_FLAGS }),
    ]);
    const [plain, locked, flags, value] = [...records.keys.values()];
    expect(locked).toEqual({ digest: plain.digest, modifyIndex: 9 });
    expect(flags.digest).not.toBe(plain.digest);
    expect(value.digest).not.toBe(plain.digest);
  });

  it('ignores field order, indexes and added empty fields of a config entry', async () => {
    const of = async entry =>
      (await digest([configEntry(entry)])).records.configEntries.get(
        'service-defaults/web',
      ).digest;
    const original = await of({ Meta: { a: '1', b: '2' }, ModifyIndex: 1 });
    expect(
      await of({ ModifyIndex: 2, Meta: { b: '2', a: '1' }, Added: [] }),
    ).toBe(original);
    expect(await of({ Meta: { a: '2', b: '1' } })).not.toBe(original);
  });

  it('digests only the selection, and counts everything', async () => {
    const { records, tombstones, counts } = await digest(
      [
        keyRecord('app/a', '1'),
        keyRecord('other', '1'),
        ...['ap', 'app/b', 'o'].map(Key => [5, { Key, ModifyIndex: 4 }]),
        [17, { AccessorID: 't' }],
      ],
      { prefix: 'app/' },
    );
    expect([...records.keys.keys()]).toEqual(['app/a']);
    expect([...tombstones.keys()]).toEqual(['ap', 'app/b']);
    expect(records.tokens.size).toBe(0);
    expect(counts).toMatchObject({ keys: 2, tokens: 1 });
  });

  it('names an unknown layout of state.bin', async () => {
    const tar = await tarOf(snapshotFiles(Buffer.from('{}')));
    await expect(digestSnapshot(streamOf(gzipSync(tar)))).rejects.toThrow(
      'state.bin cannot be read: it does not start with a msgpack header',
    );
  });
});

describe('readKeys', () => {
  const records = [
    keyRecord('a', null),
    keyRecord('ab', ''),
    [5, { Key: 'c' }],
  ];

  it.each([
    [undefined, ['a', 'ab']],
    [{ prefix: 'ab' }, ['ab']],
    [{ keys: ['a', 'c'] }, ['a']],
    [{ keys: [] }, []],
  ])('selects by %j', async (selection, names) => {
    expect((await keysOf(records, selection)).map(it => it.key)).toEqual(names);
  });

  it.each([
    ['a\\xff', keyRecord(Buffer.of(0x61, 0xff), 'x')],
    ['[default/team] a', keyRecord('a', 'x', { Namespace: 'team' })],
  ])('lists %s, but does not restore it under that name', async (name, key) => {
    expect([...(await digest([key])).records.keys.keys()]).toEqual([name]);
    await expect(keysOf([key])).rejects.toThrow('cannot be restored alone');
  });

  it('fails for a file that is cut after the last key', async () => {
    const bytes = (await buildSnapshot(records)).subarray(0, -4);
    const read = async () => {
      for await (const key of readKeys(streamOf(bytes))) void key;
    };
    await expect(read()).rejects.toThrow('truncated');
  });
});
