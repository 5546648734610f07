import fs from 'node:fs/promises';
import { TestDatabases } from '@backstage/backend-test-utils';
import { openFileDatabase } from '../../__testUtils__/openFileDatabase';
import { freeBytes, isTemporary } from './openDatabase';

const MIB = 1024 ** 2;

describe('the free space of a database', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

  afterEach(() => jest.restoreAllMocks());

  it("is the free disk space plus the file's free pages", async () => {
    const disk = { bavail: 3, bsize: MIB };
    jest.spyOn(fs, 'statfs').mockResolvedValue(disk as any);
    const { knex, close } = await openFileDatabase();
    try {
      await knex.schema.createTable('copies', table => table.binary('bytes'));
      expect(await freeBytes(knex)).toBe(3 * MIB);
      await knex('copies').insert({ bytes: Buffer.alloc(2 * MIB) });
      expect(await freeBytes(knex)).toBe(3 * MIB);
      await knex('copies').delete();
      expect(await freeBytes(knex)).toBeGreaterThan(4 * MIB);
      expect(await isTemporary(knex)).toBe(false);
    } finally {
      await close();
    }
  });

  it('is unknown for an in-memory database', async () => {
    const knex = await databases.init('SQLITE_3');
    expect(await freeBytes(knex)).toBeUndefined();
    expect(await isTemporary(knex)).toBe(true);
  });
});
