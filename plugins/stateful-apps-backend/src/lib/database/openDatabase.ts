import { statfs } from 'node:fs/promises';
import { Knex } from 'knex';
import { databaseFile } from '../../database/databaseFile';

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
