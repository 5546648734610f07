/* eslint jest/expect-expect: ['error', { assertFunctionNames: ['expect*'] }] */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { TestDatabases } from '@backstage/backend-test-utils';
import { Encrypter } from 'age-encryption';
import { streamOf } from '../../__testUtils__/snapshots';
import { LocalBackupStore } from '../stores/readBackupStore';
import { testKey } from './__testUtils__/keys';
import {
  APP,
  filesOf,
  HOUR_MS,
  NEW_BACKUP,
  randomSnapshot,
  StorageHarness,
} from './__testUtils__/StorageHarness';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const hasAge = spawnSync('age', ['--version']).status === 0;
const sha256 = bytes => createHash('sha256').update(bytes).digest('hex');
const ONLY_ONE = { retention: { last: 1, daily: 0, weekly: 0 } };

afterEach(() => StorageHarness.cleanUp());

describe.each(databases.eachSupportedId())('backup repository, %p', id => {
  let harness: StorageHarness;
  let knex;
  beforeAll(async () => {
    knex = await databases.init(id);
  });
  beforeEach(async () => {
    harness = await StorageHarness.create(knex);
    await harness.loseDatabase();
  });

  it('stores an encrypted snapshot with its manifest, and reads it back', async () => {
    const { repository, save, warnings } = await harness.start();
    const bytes = await randomSnapshot();
    const backup = await save({ createdBy: 'user:default/guest' }, bytes);

    const stored = readFileSync(harness.pathsOf(backup).file);
    expect(backup).toMatchObject({
      ...NEW_BACKUP,
      format: 1,
      createdBy: 'user:default/guest',
      consul: { ...NEW_BACKUP.consul, index: 7, term: 2 },
      snapshot: {
        bytes: bytes.length,
        sha256: sha256(bytes),
        stateBytes: expect.any(Number),
      },
      file: { bytes: stored.length, sha256: sha256(stored) },
      counts: { keys: 3 },
    });
    expect(harness.files()).toEqual([
      `prod/shop/consul/${backup.id}.json`,
      `prod/shop/consul/${backup.id}.snap.age`,
    ]);
    expect(stored.includes(bytes.subarray(100, 132))).toBe(false);
    expect(sha256(await buffer(repository.read(backup)))).toBe(sha256(bytes));
    expect(await repository.verify(backup)).toMatchObject(backup.snapshot);
    expect(await repository.list(APP)).toEqual([backup]);
    expect(await repository.find(backup.id)).toEqual(backup);
    expect(await repository.find('../\0')).toBeUndefined();
    expect(await repository.list({ ...APP, name: 'other' })).toEqual([]);
    expect(await warnings(APP)).toEqual([]);
  });

  (hasAge ? describe : describe.skip)(
    'manual decryption (requires age)',
    () => {
      it('writes a file that age -d decrypts', async () => {
        const bytes = await randomSnapshot();
        const backup = await (await harness.start()).save({}, bytes);
        const { file } = harness.pathsOf(backup);
        const key = join(StorageHarness.newDirectory(), 'key.txt');
        writeFileSync(key, `${testKey(1)}\n`);
        const plain = execFileSync('age', ['-d', '-i', key, file]);
        expect(sha256(plain)).toBe(sha256(bytes));
      });
    },
  );

  it('keeps every cluster name inside the directory, and apart from the others', async () => {
    const { save } = await harness.start();
    const names = ['..', '../..', 'arn:aws:eks:eu:1:cluster/a', 'Prod', 'prod'];
    const backups = [];
    for (const cluster of [...names, '生产', 'x'.repeat(253)]) {
      backups.push(await save({ app: { ...APP, cluster } }));
    }
    const folders = harness.files().map(path => path.split('/')[0]);
    expect(new Set(folders.map(name => name.toLowerCase())).size).toBe(7);
    expect(folders).toContainEqual(
      expect.stringMatching(/^arn-aws-eks-eu-1-cluster-a_[0-9a-f]{8}$/),
    );
    await harness.loseDatabase();
    const { repository } = await harness.start();
    for (const backup of backups) {
      expect(await repository.list(backup.app)).toEqual([backup]);
    }
  });

  it('prunes by the policy, except for the backups to keep', async () => {
    const { repository, save, ids } = await harness.start(ONLY_ONE);
    const other = await save({ app: { ...APP, name: 'other' } });
    const [first, , third] = [await save(), await save(), await save()];
    await repository.prune(APP, { keep: [first.id] });
    expect(await ids()).toEqual([third.id, first.id]);
    expect(harness.files()).toEqual(filesOf(other, first, third));
  });

  describe('a save that fails', () => {
    async function expectFailure(attempt, message, store = undefined) {
      const good = await (await harness.start()).save();
      await harness.clock.advance(HOUR_MS);
      const settings = { ...ONLY_ONE, maxSnapshotMiB: 1 };
      const backend = await harness.start(settings, store);
      await expect(attempt(backend)).rejects.toThrow(message);
      await backend.repository.prune(APP);
      expect(await backend.ids()).toEqual([good.id]);
      expect(harness.files()).toEqual(filesOf(good));
      expect(await knex('backups').pluck('id')).toEqual([good.id]);
    }

    it('leaves nothing of a stream that ends early', async () => {
      const cut = (await randomSnapshot()).subarray(0, -1);
      await expectFailure(({ save }) => save({}, cut), 'truncated');
    });

    it('leaves nothing of an empty stream', () =>
      expectFailure(({ save }) => save({}, Buffer.alloc(0)), 'it is empty'));

    it('rethrows the error of a stream that breaks', async () => {
      async function* broken() {
        yield (await randomSnapshot()).subarray(0, 200_000);
        throw new Error('connection reset');
      }
      await expectFailure(
        ({ repository }) => repository.save(NEW_BACKUP, broken()),
        /^connection reset$/,
      );
    });

    it('stops reading an endless stream at the size limit, and closes it', async () => {
      let close;
      const closed = new Promise(resolve => (close = resolve));
      async function* endless() {
        try {
          for (;;) yield Buffer.alloc(100_000);
        } finally {
          close();
        }
      }
      await expectFailure(
        ({ repository }) => repository.save(NEW_BACKUP, endless()),
        'exceeds 1 MiB. Raise statefulApps.backups.maxSnapshotMiB',
      );
      await closed;
    });

    it('can be aborted while the stream is stalled', async () => {
      const abort = new AbortController();
      async function* stalled() {
        yield Buffer.alloc(100_000);
        abort.abort(new Error('shutting down'));
        await new Promise(() => {});
      }
      await expectFailure(
        ({ repository }) => repository.save(NEW_BACKUP, stalled(), abort),
        /^shutting down$/,
      );
    });

    it.each(['.snap.age', '.json'])(
      'says that the store is full while it writes the %s',
      async suffix => {
        class FullStore extends LocalBackupStore {
          write(path, content) {
            async function* untilFull() {
              for await (const chunk of content) {
                yield chunk;
                const error = new Error('ENOSPC: no space left on device');
                throw Object.assign(error, { code: 'ENOSPC' });
              }
            }
            const isFull = path.endsWith(suffix);
            return super.write(path, isFull ? untilFull() : content);
          }
        }
        await expectFailure(
          ({ save }) => save(),
          /Cannot write to the backup store .*no space left.*The store is full/,
          new FullStore(harness.directory),
        );
      },
    );

    it('notices a store that returns other bytes than it was given', async () => {
      class LossyStore extends LocalBackupStore {
        async write(path, content) {
          const bytes = await buffer(content);
          await super.write(path, streamOf(bytes.subarray(0, -1)));
        }
      }
      await expectFailure(
        ({ save }) => save(),
        'the file was damaged when it was read back',
        new LossyStore(harness.directory),
      );
    });
  });

  it('reports a store that is unavailable, and keeps its backups listed', async () => {
    const good = await (await harness.start()).save();
    const directory = join(harness.pathsOf(good).file, 'below-a-file');
    const backend = await harness.start({ store: { directory } });
    await expect(backend.save()).rejects.toThrow(
      `Cannot write to the backup store ${directory}: ENOTDIR`,
    );
    await expect(backend.repository.verify(good)).rejects.toThrow(
      'Cannot read from the backup store',
    );
    await backend.maintain();
    expect(await backend.ids()).toEqual([good.id]);
    expect(await backend.warnings(APP)).toEqual([
      expect.stringContaining('Cannot list the backup store'),
    ]);
  });

  const flip = at => (bytes: Buffer) => {
    bytes[at < 0 ? bytes.length + at : at] ^= 1;
    return bytes;
  };
  it.each([
    ['emptied', () => Buffer.alloc(0)],
    ['cut in its header', bytes => bytes.subarray(0, 50)],
    ['cut after a whole chunk', bytes => bytes.subarray(0, 184 + 65_552)],
    ['cut by one byte', bytes => bytes.subarray(0, -1)],
    ['extended', bytes => Buffer.concat([bytes, Buffer.of(0)])],
    ['altered in its header', flip(40)],
    ['altered in the middle', flip(150_000)],
    ['altered at the end', flip(-1)],
    [
      'replaced by a valid file for the same public key',
      async (_, backup) => {
        const encrypter = new Encrypter();
        encrypter.addRecipient(backup.file.recipient);
        return encrypter.encrypt(await randomSnapshot(2));
      },
    ],
  ])('refuses a file that was %s', async (_, change) => {
    const backend = await harness.start(ONLY_ONE);
    const { repository, save, ids, warnings } = backend;
    const [older, backup] = [await save(), await save()];
    const { file } = harness.pathsOf(backup);
    const intact = readFileSync(file);
    writeFileSync(file, await change(Buffer.from(intact), backup));

    const message = `Backup ${backup.id} is damaged`;
    await expect(buffer(repository.read(backup))).rejects.toThrow(message);
    await expect(repository.verify(backup)).rejects.toThrow(message);
    await repository.prune(APP);
    expect(await ids()).toEqual([older.id]);
    expect(await warnings(APP)).toEqual([expect.stringContaining(backup.id)]);

    writeFileSync(file, intact);
    await repository.verify(await repository.find(backup.id));
    expect(await ids()).toEqual([backup.id, older.id]);
  });

  it('withholds the end of a replaced file that is itself valid', async () => {
    const { repository, save } = await harness.start();
    const small = await randomSnapshot(0);
    const [planted, backup] = [await save({}, small), await save()];
    const bytes = readFileSync(harness.pathsOf(planted).file);
    writeFileSync(harness.pathsOf(backup).file, bytes);
    const first = repository.read(backup)[Symbol.asyncIterator]().next();
    await expect(first).rejects.toThrow('is damaged');
  });

  it('says that a file is missing', async () => {
    const { repository, save, ids } = await harness.start();
    const backup = await save();
    rmSync(harness.pathsOf(backup).file);
    await expect(repository.verify(backup)).rejects.toThrow(
      `Backup ${backup.id} is missing`,
    );
    expect(await ids()).toEqual([]);
  });

  it('encrypts with the first key and decrypts with all', async () => {
    const old = await (await harness.start()).save();
    const rotated = await harness.start({ keys: [testKey(2), testKey(1)] });
    const recent = await rotated.save();
    await rotated.repository.verify(old);
    expect(await rotated.warnings(APP)).toEqual([]);

    const withoutOld = await harness.start({ keys: [testKey(2)] });
    await withoutOld.repository.verify(recent);
    await expect(withoutOld.repository.verify(old)).rejects.toThrow(
      `encrypted to ${old.file.recipient}, and that key is not configured`,
    );
    expect(await withoutOld.warnings(APP)).toEqual([
      expect.stringContaining(`${old.id} is unreadable`),
    ]);
    expect(await rotated.ids()).toEqual([recent.id, old.id]);
  });

  it('reads only a bounded amount ahead of a slow store and a slow reader', async () => {
    const bytes = await randomSnapshot(100);
    let produced = 0;
    let lead = 0;
    async function* counted(chunks) {
      produced = 0;
      for await (const chunk of chunks) {
        produced += chunk.length;
        yield chunk;
      }
    }
    async function* slowly(chunks) {
      let consumed = 0;
      for await (const chunk of chunks) {
        await new Promise(resolve => setImmediate(resolve));
        lead = Math.max(lead, produced - consumed);
        consumed += chunk.length;
        yield chunk;
      }
    }
    class SlowStore extends LocalBackupStore {
      write(path, content) {
        const isFile = path.endsWith('.age');
        return super.write(path, isFile ? slowly(content) : content);
      }
      read(path) {
        return counted(super.read(path));
      }
    }
    const store = new SlowStore(harness.directory);
    const { repository } = await harness.start({}, store);
    const source = counted(streamOf(bytes, 65_536));
    const backup = await repository.save(NEW_BACKUP, source);
    await buffer(slowly(repository.read(backup)));
    expect(lead).toBeGreaterThan(0);
    expect(lead).toBeLessThan(bytes.length / 5);
  });
});
