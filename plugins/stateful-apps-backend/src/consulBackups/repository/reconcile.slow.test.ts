import {
  cpSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { TestDatabases } from '@backstage/backend-test-utils';
import { LocalBackupStore } from '../stores/readBackupStore';
import { testKey } from './__testUtils__/keys';
import {
  APP,
  filesOf,
  HOUR_MS,
  StorageHarness,
} from './__testUtils__/StorageHarness';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const ONLY_ONE = { retention: { last: 1, daily: 0, weekly: 0 } };
const containing = text => [expect.stringContaining(text)];

afterEach(() => StorageHarness.cleanUp());

describe.each(databases.eachSupportedId())('backup store scan, %p', id => {
  let harness: StorageHarness;
  let knex;
  beforeAll(async () => {
    knex = await databases.init(id);
  });
  beforeEach(async () => {
    harness = await StorageHarness.create(knex);
    await harness.loseDatabase();
  });

  describe('after the database was lost', () => {
    it('finds the backups again, in several replicas at once', async () => {
      const { save } = await harness.start();
      const afterLossAt = '2026-01-01T00:00:00.000Z';
      const backups = [
        await save(),
        await save({ marksOf: () => ({ afterLossAt }) }),
      ].reverse();
      await harness.loseDatabase();
      const replicas = [await harness.start(), await harness.start()];
      const lists = replicas.map(({ repository }) => repository.list(APP));
      expect(await Promise.all(lists)).toEqual([backups, backups]);
      await replicas[0].repository.verify(backups[0]);
      expect(await replicas[1].warnings(APP)).toEqual([]);
    });

    it('opens a store of format 1', async () => {
      const fixture = join(__dirname, '__fixtures__', 'format-1');
      cpSync(fixture, harness.directory, { recursive: true });
      const { repository, warnings } = await harness.start();
      const app = { ...APP, cluster: 'Prod EU/1' };
      const [backup, ...others] = await repository.list(app);
      expect(others).toEqual([]);
      expect(backup).toMatchObject({
        format: 1,
        createdAt: '2026-03-01T12:00:00.000Z',
        owners: ['group:default/shop'],
      });
      expect(await repository.verify(backup)).toMatchObject({
        ...backup.snapshot,
        counts: { keys: 1 },
      });
      expect(await warnings(app)).toEqual([]);
    });

    it('accepts a manifest that was only reformatted', async () => {
      const backup = await (await harness.start()).save();
      const { manifest } = harness.pathsOf(backup);
      const fields = Object.entries(JSON.parse(readFileSync(manifest, 'utf8')));
      const reversed = Object.fromEntries(fields.reverse());
      writeFileSync(manifest, JSON.stringify(reversed));
      await harness.loseDatabase();
      expect(await (await harness.start()).ids()).toEqual([backup.id]);
    });

    const edit = change => paths => {
      const json = JSON.parse(readFileSync(paths.manifest, 'utf8'));
      writeFileSync(paths.manifest, JSON.stringify({ ...json, ...change }));
    };
    const replace = text => paths => writeFileSync(paths.manifest, text);
    const INVALID = 'the manifest is invalid';
    it.each([
      ['another owner', edit({ owners: ['group:default/other'] }), INVALID],
      ['a later date', edit({ createdAt: '2099-01-01T00:00:00Z' }), INVALID],
      ['no MAC', edit({ mac: undefined }), INVALID],
      ['a guessed MAC', edit({ mac: '0'.repeat(64) }), INVALID],
      ['cut JSON', replace('{"format":'), INVALID],
      ['null as manifest', replace('null'), INVALID],
      ['deep nesting', replace('['.repeat(60_000)), INVALID],
      ['a huge manifest', replace(' '.repeat(5_000_000)), INVALID],
      ['a newer format', edit({ format: 2 }), 'a newer release'],
      ['no manifest', paths => rmSync(paths.manifest), 'has no manifest'],
      ['no file', paths => rmSync(paths.file), 'has only the manifest'],
    ])('reports and keeps a backup with %s', async (_, change, warning) => {
      const { save } = await harness.start();
      const [changed, good] = [await save(), await save()];
      change(harness.pathsOf(changed));
      const files = harness.files();
      await harness.loseDatabase();
      await harness.clock.advance(1000 * HOUR_MS);

      const backend = await harness.start(ONLY_ONE);
      await backend.maintain();
      await backend.repository.prune(APP);
      expect(await backend.ids()).toEqual([good.id]);
      expect(await backend.repository.find(changed.id)).toBeUndefined();
      expect(await backend.warnings(APP)).toEqual(containing(warning));
      expect(await backend.warnings({ ...APP, name: 'other' })).toEqual([]);
      expect(harness.files()).toEqual(files);
    });

    it('does not list a backup that was moved to another app', async () => {
      await (await harness.start()).save();
      const folder = join(harness.directory, 'prod', 'shop');
      renameSync(join(folder, 'consul'), join(folder, 'other'));
      await harness.loseDatabase();
      const { ids, warnings } = await harness.start();
      const other = { ...APP, name: 'other' };
      expect([await ids(), await ids(other)]).toEqual([[], []]);
      expect(await warnings(other)).toEqual(containing('was moved'));
    });

    it('lists the backups of a key once that key is configured', async () => {
      const backup = await (await harness.start()).save();
      await harness.loseDatabase();
      const wrong = await harness.start({ keys: [testKey(2)] });
      expect(await wrong.ids()).toEqual([]);
      expect(await wrong.warnings(APP)).toEqual(
        containing('the key is not configured'),
      );
      const right = await harness.start({ keys: [testKey(2), testKey(1)] });
      expect(await right.ids()).toEqual([backup.id]);
    });
  });

  it('ignores files that are not backups', async () => {
    mkdirSync(join(harness.directory, 'prod/shop/consul'), { recursive: true });
    const files = ['README', 'prod/shop/consul/notes.json'];
    for (const file of files) writeFileSync(join(harness.directory, file), '');
    await harness.clock.advance(1000 * HOUR_MS);
    expect(await (await harness.start()).warnings(APP)).toEqual([]);
    expect(harness.files()).toEqual(files);
  });

  it('follows a symbolic link to a folder on another volume', async () => {
    symlinkSync(StorageHarness.newDirectory(), join(harness.directory, 'prod'));
    const { save, ids } = await harness.start();
    const backup = await save();
    expect(await ids()).toEqual([backup.id]);
  });

  it('stops reporting a missing backup after a week', async () => {
    const { save, maintain, warnings } = await harness.start();
    Object.values(harness.pathsOf(await save())).forEach(path => rmSync(path));
    expect(await warnings(APP)).toEqual(containing('missing from the store'));
    await harness.clock.advance(8 * 24 * HOUR_MS);
    await maintain();
    expect(await warnings(APP)).toEqual([]);
  });

  it('stops listing backups while the directory is gone', async () => {
    const { save, ids, maintain, warnings } = await harness.start();
    const backup = await save();
    const elsewhere = join(StorageHarness.newDirectory(), 'unmounted');
    renameSync(harness.directory, elsewhere);
    await maintain();
    expect(await ids()).toEqual([]);
    expect(await warnings(APP)).toEqual(containing('missing from the store'));

    cpSync(elsewhere, harness.directory, { recursive: true });
    await harness.clock.advance(HOUR_MS);
    await maintain();
    expect(await ids()).toEqual([backup.id]);
    expect(await warnings(APP)).toEqual([]);
  });

  it('warns of a manifest that was deleted', async () => {
    const { save, ids, warnings } = await harness.start();
    const backup = await save();
    rmSync(harness.pathsOf(backup).manifest);
    expect(await ids()).toEqual([backup.id]);
    expect(await warnings(APP)).toEqual(containing('without a manifest'));
  });

  it('lists from the database while the store does not answer', async () => {
    const backup = await (await harness.start()).save();
    const store = new LocalBackupStore(harness.directory);
    store.list = async function* stalled() {
      yield await new Promise<string>(() => {});
    };
    const { ids, warnings } = await harness.start({}, store);
    const listed = ids();
    await harness.clock.advance(5_000);
    expect(await listed).toEqual([backup.id]);
    expect(await warnings(APP)).toEqual(containing('still being scanned'));
  });

  describe('a backend that is killed', () => {
    /** Runs an operation up to one step. Nothing after that step runs, not even cleanup. */
    async function killAt(step: string, operation) {
      let kill;
      const killed = new Promise(resolve => (kill = resolve));
      let stopped;
      const at = async (name: string) => {
        if (name === step) await (stopped ??= new Promise(kill));
      };
      const kind = path => (path.endsWith('.json') ? 'manifest' : 'file');
      async function* halfway(name, chunks) {
        for await (const chunk of chunks) {
          yield chunk;
          await at(name);
        }
      }
      class DyingStore extends LocalBackupStore {
        async write(path, content) {
          await at(`before writing the ${kind(path)}`);
          const name = `while writing the ${kind(path)}`;
          await super.write(path, halfway(name, content));
          await at(`after writing the ${kind(path)}`);
        }
        read(path) {
          return halfway(`while reading the ${kind(path)}`, super.read(path));
        }
        async delete(path) {
          await at(`before deleting the ${kind(path)}`);
          await super.delete(path);
          await at(`after deleting the ${kind(path)}`);
        }
      }
      const store = new DyingStore(harness.directory);
      const running = operation(await harness.start(ONLY_ONE, store));
      const resume = await killed;
      // Closes the files that the operation holds open.
      return () => {
        resume();
        return running.catch(() => {});
      };
    }

    it.each([
      'before writing the file',
      'while writing the file',
      'after writing the file',
      'while reading the file',
      'before writing the manifest',
      'while writing the manifest',
    ])('%s leaves nothing listed, and no file after a day', async step => {
      const good = await (await harness.start()).save();
      const release = await killAt(step, ({ save }) => save());
      const leftovers = harness.files();

      const next = await harness.start(ONLY_ONE);
      await next.maintain();
      await next.repository.prune(APP);
      expect(await next.ids()).toEqual([good.id]);
      expect(await next.warnings(APP)).toEqual([]);
      // Another replica could still be saving.
      expect(harness.files()).toEqual(leftovers);

      await harness.clock.advance(25 * HOUR_MS);
      await next.maintain();
      expect(harness.files()).toEqual(filesOf(good));
      expect(await knex('backups').pluck('id')).toEqual([good.id]);
      await release();
    });

    it('after writing the manifest keeps the verified backup', async () => {
      await killAt('after writing the manifest', ({ save }) => save());
      await harness.clock.advance(25 * HOUR_MS);
      const { repository } = await harness.start();
      const [backup] = await repository.list(APP);
      expect((await repository.verify(backup)).counts.keys).toBe(3);
    });

    it.each([
      'before deleting the manifest',
      'before deleting the file',
      'after deleting the file',
    ])('%s has its pruning finished by the next one', async step => {
      const { save } = await harness.start();
      const [, kept] = [await save(), await save()];
      await killAt(step, ({ repository }) => repository.prune(APP));
      const next = await harness.start();
      expect(await next.ids()).toEqual([kept.id]);
      expect(await next.warnings(APP)).toEqual([]);
      expect(harness.files()).toEqual(filesOf(kept));
    });
  });

  describe('several replicas', () => {
    const UNSHARED = 'do not share the backup directory';
    const inOwnDirectory = () =>
      harness.start({ store: { directory: StorageHarness.newDirectory() } });
    async function run(minutes: number, ...replicas) {
      for (let i = 0; i < minutes; i++) {
        await harness.clock.advance(60_000);
        await Promise.all(replicas.map(replica => replica.maintain()));
      }
    }

    it('are not warned if they share the directory', async () => {
      const replicas = [await harness.start(), await harness.start()];
      await run(2, ...replicas);
      for (const each of replicas) expect(await each.warnings(APP)).toEqual([]);
    });

    it('are warned for as long as they use different directories', async () => {
      const [one, other] = [await harness.start(), await inOwnDirectory()];
      await run(2, one, other);
      expect(await one.warnings(APP)).toEqual(containing(UNSHARED));
      expect(await other.warnings(APP)).toEqual(containing(UNSHARED));
      await run(6, one);
      expect(await one.warnings(APP)).toEqual([]);
    });

    it('are not assumed after a restart with another directory', async () => {
      await run(2, await harness.start());
      const restarted = await inOwnDirectory();
      await run(2, restarted);
      expect(await restarted.warnings(APP)).toEqual([]);
    });
  });
});
