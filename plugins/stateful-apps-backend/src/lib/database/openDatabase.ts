import {
  DatabaseService,
  resolvePackagePath,
} from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { statfs } from 'node:fs/promises';

export function isSqlite(knex: Knex): boolean {
  return /sqlite/.test(knex.client.config.client);
}

/**
 * The path of a SQLite file. `undefined` for an in-memory database or a server.
 */
async function databaseFile(knex: Knex): Promise<string | undefined> {
  if (!isSqlite(knex)) return undefined;
  const [main] = await knex.raw('pragma database_list');
  return main?.file || undefined;
}

/** Whether the data is lost when the process exits. */
export async function isInMemory(knex: Knex): Promise<boolean> {
  return isSqlite(knex) && !(await databaseFile(knex));
}

/**
 * The space left for a SQLite file: free disk space plus its own free pages.
 *
 * @returns `undefined` for an in-memory database or a server.
 */
export async function freeBytes(knex: Knex): Promise<number | undefined> {
  const file = await databaseFile(knex);
  if (!file) return undefined;
  const { bavail, bsize } = await statfs(file);
  const [{ freelist_count: pages }] = await knex.raw('pragma freelist_count');
  const [{ page_size: size }] = await knex.raw('pragma page_size');
  return bavail * bsize + pages * size;
}

/** Opens the plugin's database and runs its migrations. */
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
