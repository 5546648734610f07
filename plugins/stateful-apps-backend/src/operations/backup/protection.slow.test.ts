import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { buffer } from 'node:stream/consumers';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { consulData } from '../../__testUtils__/archives';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openDatabase } from '../../lib/database/openDatabase';
import { readRepairSettings } from '../../lib/repairSettings';
import { saveVerified } from '../actions/saveData';
import { createRepairs } from '../createRepairs';

const OLD_KEY = 'the key that was configured first';
const NEW_KEY = 'the key that was configured later';
const NAME = 'consul-0-data.tar.gz';
const MIB = 1024 ** 2;
const DAY_MS = 24 * 3_600_000;

async function* streamOf(...parts) {
  for (const part of parts) yield Buffer.from(await part);
}

function settingsOf(repair) {
  const data = {
    permission: { enabled: true },
    statefulApps: { repair: { enabled: true, backupKey: OLD_KEY, ...repair } },
  };
  return readRepairSettings(mockServices.rootConfig({ data }), {
    isDatabaseTemporary: false,
  });
}

const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('repair backups in %p', id => {
  let knex;
  let clock;

  beforeEach(async () => {
    knex = await databases.init(id);
    await openDatabase(
      mockServices.database({ knex, migrations: { skip: false } }),
    );
    clock = new ManualClock();
  });

  /** The repair services of a backend with this `statefulApps.repair`. */
  const configured = (repair = {}) =>
    createRepairs({ knex, clock, settings: settingsOf(repair) });

  async function begin(setUid = 'set') {
    const { journal } = configured();
    const run = await journal.add(approvedRun(quorumLostInputs(), { setUid }));
    const seen = (await journal.open()).find(it => it.id === run.id);
    return journal.take(seen, 'holder');
  }

  const end = (hold, state) =>
    configured().journal.end(hold, { state, why: 'Ended.', endedAt: '2026' });

  const textOf = async (backups, hold) =>
    (await buffer(await backups.read(hold.id, NAME))).toString();

  describe('verification', () => {
    const saveCopyOf = (backups, hold, nodeId) =>
      saveVerified(
        {
          gateway: { save: () => streamOf(consulData(nodeId)) },
          note: async () => {},
          backups,
          hold,
        },
        { content: 'data' },
        { name: NAME, expected: { data: { nodeId: 'expected' } } },
      );

    it('never lists a copy that fails it', async () => {
      const { backups } = configured();
      const hold = await begin();
      await expect(saveCopyOf(backups, hold, 'other')).rejects.toThrow(
        /another server/,
      );
      expect(await backups.list(hold.id)).toEqual([]);
      expect(await knex('repair_backup_chunks')).toEqual([]);
    });

    it('keeps the earlier copy if its replacement fails it', async () => {
      const { backups } = configured();
      const hold = await begin();
      const good = await saveCopyOf(backups, hold, 'expected');
      await expect(saveCopyOf(backups, hold, 'other')).rejects.toThrow();
      expect(await backups.list(hold.id)).toEqual([good]);
    });

    it('leaves nothing listed after a crash, and the retry deletes the rest', async () => {
      const { backups } = configured();
      const hold = await begin();
      await new Promise(crashed => {
        backups.save(hold, NAME, streamOf('first'), () => new Promise(crashed));
      });
      expect(await backups.list(hold.id)).toEqual([]);
      await backups.save(hold, NAME, streamOf('second'));
      expect(await knex('repair_backup_chunks')).toHaveLength(1);
    });
  });

  describe.each([
    ['with a key ID', async () => {}, /encrypted with key [0-9a-f]{16}, but/],
    [
      'without a key ID',
      () => knex('repair_backups').update({ key_id: null }),
      /No configured key decrypts/,
    ],
  ])('a copy %s, after backupKey has changed', (_, prepare, message) => {
    let hold;

    beforeEach(async () => {
      hold = await begin();
      await configured().backups.save(hold, NAME, streamOf('data'));
      await prepare();
    });

    it('opens with previousBackupKeys', async () => {
      const { backups } = configured({
        backupKey: NEW_KEY,
        previousBackupKeys: ['an unrelated key', OLD_KEY],
      });
      expect(await textOf(backups, hold)).toBe('data');
      await backups.save(hold, NAME, streamOf('new data'));
      const rotated = configured({ backupKey: NEW_KEY });
      expect(await textOf(rotated.backups, hold)).toBe('new data');
    });

    it('names the setting that opens it, and no key', async () => {
      const { backups } = configured({ backupKey: NEW_KEY });
      const error = await textOf(backups, hold).catch(it => it);
      expect(error.message).toMatch(message);
      expect(error.message).toContain('statefulApps.repair.previousBackupKeys');
      expect(error.message).not.toContain('the key that was');
    });
  });

  describe('the quota', () => {
    const mebibyte = () => streamOf(Buffer.alloc(MIB));

    it('counts all repairs, refuses what exceeds it, and deletes nothing', async () => {
      const { backups } = configured({ maxTotalBackupMiB: 2 });
      const [one, two] = [await begin('one'), await begin('two')];
      await backups.save(one, NAME, mebibyte());
      await backups.save(two, NAME, mebibyte());
      await expect(backups.save(two, 'more', streamOf('x'))).rejects.toThrow(
        /use 2 of 2 MiB.*maxTotalBackupMiB/,
      );
      expect(await knex('repair_backups')).toHaveLength(2);
      // A retried step replaces its own copy, which frees as much as it takes.
      await backups.save(two, NAME, mebibyte());
    });

    it('counts a copy that was completed in the meantime', async () => {
      const { backups } = configured({ maxTotalBackupMiB: 1 });
      const hold = await begin();
      const meanwhile = () => backups.save(hold, 'other', mebibyte());
      await expect(
        backups.save(hold, NAME, mebibyte(), meanwhile),
      ).rejects.toThrow(/quota/);
    });

    it('is ten times maxBackupMiB by default', async () => {
      const { backups } = configured({ maxBackupMiB: 1 });
      const hold = await begin();
      for (let copy = 0; copy < 10; copy += 1) {
        await backups.save(hold, `copy-${copy}`, mebibyte());
      }
      await expect(backups.save(hold, NAME, streamOf('x'))).rejects.toThrow(
        /use 10 of 10 MiB/,
      );
    });
  });

  describe('pruning', () => {
    async function prune(repair) {
      const before = new Date(clock.now()).toISOString();
      for (const memory of configured(repair).memories) {
        await memory.prune(before);
      }
    }

    it.each([
      ['running', 1],
      ['needs-person', 1],
      ['stopped', 0],
      ['done', 0],
    ])('leaves a repair that is %s with %i copies', async (state, count) => {
      const { backups } = configured();
      const hold = await begin();
      await backups.save(hold, NAME, streamOf('data'));
      if (state !== 'running') await end(hold, state);
      await clock.advance(400 * DAY_MS);
      await prune();
      expect(await backups.list(hold.id)).toHaveLength(count);
    });

    it('lets the copies of a repair in resolvedRepairs expire', async () => {
      const { backups } = configured();
      const holds = [await begin('one'), await begin('two')];
      for (const hold of holds) {
        await backups.save(hold, NAME, streamOf('data'));
        await end(hold, 'needs-person');
      }
      await clock.advance(8 * DAY_MS);
      await prune({ resolvedRepairs: [` ${holds[0].id.toUpperCase()}\n`] });
      expect(await knex('repair_backups').pluck('repair_id')).toEqual([
        holds[1].id,
      ]);
    });
  });
});

it('disables repairs if the quota leaves no room', () => {
  expect(settingsOf({ maxTotalBackupMiB: 0 }).off).toMatch(
    /maxTotalBackupMiB is 0/,
  );
});
