import { mockServices } from '@backstage/backend-test-utils';
import { createHash } from 'node:crypto';
import { openDatabase } from '../lib/database/openDatabase';
import { BackupCipher } from '../operations/backup/BackupCipher';
import { emptyDatabases } from './__testUtils__/emptyDatabases';
import { Recording } from './__testUtils__/Recording';
import { ReleasedDriver } from './__testUtils__/ReleasedDriver';

const databases = emptyDatabases();

jest.setTimeout(100_000);

it('encrypts and decrypts the test vector of repair backup format 1', () => {
  const key = '0123456789abcdef0123456789abcdef';
  const cipher = new BackupCipher(key, '00'.repeat(32));
  const place = { repairId: 'r', name: 'a.snap', number: 0, isLast: true };
  const sealed = 'ddb028fe72cf05be219bfc1e3fdb82dd890d792125';
  expect(cipher.seal(Buffer.from('hello'), place).toString('hex')).toBe(sealed);
  expect(`${cipher.open(Buffer.from(sealed, 'hex'), place)}`).toBe('hello');
});

describe.each(databases.eachSupportedId())('a released database in %p', id => {
  it('has the schema that the released migrations still create', async () => {
    const knex = await databases.init(id);
    const recording = new Recording('rebuild');
    await recording.load(knex, 'finished');
    const { columns } = recording.header;
    for (const table of Object.keys(columns)) {
      const found = Object.keys(await knex(table).columnInfo());
      expect([table, found.sort()]).toEqual([table, columns[table].sort()]);
    }
  });

  it('keeps every value of every row through the later migrations', async () => {
    const knex = await databases.init(id);
    const recording = new Recording('rebuild');
    // At this checkpoint no table is empty.
    await recording.load(knex, 'pods deleted');
    const dump = () =>
      Promise.all(
        Object.entries(recording.header.columns).map(([table, columns]) =>
          knex(table).select(columns).orderBy(columns),
        ),
      );
    const before = await dump();
    expect(before).not.toContainEqual([]);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    expect(await dump()).toEqual(before);
  });

  it.each(['rebuild', 'restart'])(
    'answers the history, the timeline, a finished %s and its files as before',
    async strategy => {
      const knex = await databases.init(id);
      const stage = await ReleasedDriver.start(strategy);
      try {
        const recording = new Recording(strategy);
        const set = stage.world.store.get('statefulsets', 'course', 'consul');
        recording.adopt({ kubernetes: { setUid: set.metadata.uid } });
        await recording.load(knex, 'finished');
        await stage.pass(recording.timeOf('finished') - stage.now());
        await stage.startBackend(knex);
        await stage.until(async () => (await stage.json('')).verdict);

        // The backend adds entries, because this cluster has other pods.
        for (const path of ['/history', '/timeline']) {
          const { items } = recording.answer(path);
          expect(items.length).toBeGreaterThan(1);
          const now = (await stage.json(path)).items;
          expect(now.slice(-items.length)).toMatchObject(items);
        }
        expect((await stage.json('/repairs')).repairs).toMatchObject(
          recording.answer('/repairs').repairs,
        );
        const files = `/repairs/${recording.header.id}/backups`;
        const { backups } = recording.answer(files);
        expect(backups.length).toBeGreaterThan(1);
        expect((await stage.json(files)).backups).toMatchObject(backups);
        for (const { name, sha256 } of backups) {
          const response = await stage.fetch(`${files}/${name}`);
          const bytes = Buffer.from(await response.arrayBuffer());
          expect(response.ok ? '' : `${bytes}`).toBe('');
          expect(createHash('sha256').update(bytes).digest('hex')).toBe(sha256);
        }
      } finally {
        await stage.stop();
      }
    },
  );
});
