import { TestDatabases } from '@backstage/backend-test-utils';
import { Encrypter, identityToRecipient } from 'age-encryption';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import {
  buildSnapshot,
  keyRecord,
  snapshotFiles,
  stateOf,
  streamOf,
  tarOf,
} from '../../__testUtils__/snapshots';
import { testKey } from './__testUtils__/keys';
import {
  APP,
  HOUR_MS,
  NEW_BACKUP,
  StorageHarness,
} from './__testUtils__/StorageHarness';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
const STATE = stateOf([keyRecord('a', randomBytes(20_000))]);
const latin1 = (text: string) => Buffer.from(text, 'latin1');
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const concat = (...parts) => Buffer.concat(parts.map(it => Buffer.from(it)));
const withState = async (state, meta?) =>
  gzipSync(await tarOf(snapshotFiles(state, meta)));
const EXPORT = '[\n\t{\n\t\t"key": "a",\n\t\t"value": "c2VjcmV0"\n\t}\n]';

let harness: StorageHarness;
let backend;
let snapshot: Buffer;

const upload = async (file, chunkBytes = 1001) => {
  const bytes = Buffer.from(await file);
  return backend.repository.save(
    { ...NEW_BACKUP, trigger: 'upload' },
    streamOf(bytes, chunkBytes),
  );
};

beforeAll(async () => {
  harness = await StorageHarness.create(await databases.init('SQLITE_3'));
  backend = await harness.start({
    retention: { last: 1, daily: 0, weekly: 0 },
  });
  snapshot = await withState(STATE);
});
afterAll(() => StorageHarness.cleanUp());

describe('an upload', () => {
  const base64 = () => snapshot.toString('base64').replace(/.{76}/g, '$&\r\n');

  it('passes if Consul wrote it', async () => {
    const file = readFileSync(
      join(__dirname, '../archive/__fixtures__/consul-1.14.11.tgz'),
    );
    expect((await upload(file)).counts.keys).toBeGreaterThan(0);
  });

  it.each([
    ['a huge record', [keyRecord('a', Buffer.alloc(17 << 20))]],
    ['a record of a newer type', [[55, 7]]],
    ['a record in another layout', [[0, ['node', '10.0.0.1']]]],
  ])('is accepted with %s', async (_, records) => {
    expect((await upload(buildSnapshot(records))).consul.index).toBe(7);
  });

  it.each([
    [/it is empty/, () => ''],
    [/not a gzip file.*consul snapshot save/, () => EXPORT],
    [/not a gzip file.*`gzip` for an unpacked/, () => gunzipSync(snapshot)],
    [/not a gzip file.*base64 -d/, base64],
    [/tar archive is corrupt.*`gunzip` once/, () => gzipSync(snapshot)],
    [/not a gzip file/, () => utf16(base64())],
    [/tar archive is corrupt/, () => gzipSync(EXPORT)],
    [
      /not a gzip file.*age -d/,
      async () => {
        const encrypter = new Encrypter();
        encrypter.addRecipient(await identityToRecipient(testKey(1)));
        return encrypter.encrypt(snapshot);
      },
    ],
    [/not a gzip file.*kubectl cp/, () => snapshot.toString()],
    [
      /without -t/,
      () => latin1(snapshot.toString('latin1').replaceAll('\n', '\r\n')),
    ],
    [/data follows.*stdout/, () => concat(snapshot, 'Saved and verified')],
    [/truncated after 9000 bytes\. Copy/, () => snapshot.subarray(0, 9000)],
    [/truncated after 30 bytes/, () => snapshot.subarray(0, 30)],
    [/tar archive is corrupt/, () => gzipSync(snapshot).subarray(0, 9000)],
    [/not a gzip file/, () => testKey(1)],
    [
      /entry "a\.snap".*extract/,
      async () => gzipSync(await tarOf([['a.snap', snapshot]])),
    ],
    [
      /Vault's/,
      async () =>
        gzipSync(
          await tarOf([
            ...snapshotFiles(Buffer.of(9)),
            ['SHA256SUMS.sealed', STATE],
          ]),
        ),
    ],
    [/Nomad/, () => withState(Buffer.of(0x80))],
    [/Consul's header/, () => withState(Buffer.alloc(1 << 20))],
    [/invalid record/, () => withState(concat(STATE, Buffer.alloc(99)))],
    [/invalid record/, () => withState(concat(STATE, [99, 0xc1]))],
    [/middle of a record/, () => withState(STATE.subarray(0, -1))],
    [/middle of a record/, () => withState(concat(STATE, [2]))],
    [/state\.bin is empty/, () => withState(Buffer.alloc(0))],
    [
      /unsupported Version.*consul snapshot save/,
      () => withState(STATE, { Version: 2 }),
    ],
  ])('is refused with %s', async (message, make) => {
    const before = harness.files();
    const error = await upload(make()).catch(e => e);
    expect(error).toMatchObject({
      name: 'InputError',
      message: expect.stringMatching(message),
    });
    expect(error.message).not.toMatch(/c2VjcmV0|SECRET-KEY/);
    expect(harness.files()).toEqual(before);
  });

  it('has the time of its snapshot, but expires by its arrival', async () => {
    await harness.clock.advance(1000);
    const newer = await backend.save();
    const takenAt = harness.clock.now() - 900 * HOUR_MS;
    const old = await upload(withState(STATE, { ID: `2-7-${takenAt}` }));
    expect(old).toMatchObject({
      createdAt: new Date(takenAt).toISOString(),
      uploadedAt: newer.createdAt,
    });
    await backend.repository.prune(APP);
    expect(await backend.ids()).toEqual([newer.id, old.id]);
  });

  it.each([undefined, 'manual', '2-7-1000000000000', '2-7-9000000000000'])(
    'has no known age with the ID %s',
    async ID => {
      const stored = await upload(withState(STATE, { ID }));
      expect(stored).not.toHaveProperty('uploadedAt');
      expect(Date.parse(stored.createdAt)).toBe(harness.clock.now());
    },
  );
});
