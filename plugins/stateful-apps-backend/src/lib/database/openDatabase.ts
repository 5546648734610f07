import {
  DatabaseService,
  resolvePackagePath,
} from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { statfs } from 'node:fs/promises';

/** Whether the database is a file, or memory, of this process. */
export function isSqlite(knex: Knex): boolean {
  return /sqlite/.test(knex.client.config.client);
}

/** Where a database lies that is a file; `undefined` where it is memory, or a server. */
async function databaseFile(knex: Knex): Promise<string | undefined> {
  if (!isSqlite(knex)) return undefined;
  const [main] = await knex.raw('pragma database_list');
  return main?.file || undefined;
}

/** Whether what is written is gone with the process. */
export async function isInMemory(knex: Knex): Promise<boolean> {
  return isSqlite(knex) && !(await databaseFile(knex));
}

/**
 * How much a database that is a file can take: what is free on its disk, and the
 * pages of its own that nothing is in any more.
 *
 * @returns `undefined` where it is a server, which does not tell.
 */
export async function freeBytes(knex: Knex): Promise<number | undefined> {
  const file = await databaseFile(knex);
  if (!file) return undefined;
  const { bavail, bsize } = await statfs(file);
  const [{ freelist_count: pages }] = await knex.raw('pragma freelist_count');
  const [{ page_size: size }] = await knex.raw('pragma page_size');
  return bavail * bsize + pages * size;
}

/** The plugin's own database, with the tables of this version. */
export async function openDatabase(database: DatabaseService): Promise<Knex> {
  const knex = await database.getClient();
  if (!database.migrations?.skip) {
    await knex.migrate.latest({
      directory: resolvePackagePath(
        '@stateful-apps/backstage-plugin-backend',
        'migrations',
      ),
    });
  }
  return knex;
}
