import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import knexFactory, { Knex } from 'knex';

/** A SQLite file database, which survives backend restarts. */
export async function openFileDatabase(): Promise<{
  knex: Knex;
  close: () => Promise<void>;
}> {
  const folder = await mkdtemp(join(tmpdir(), 'stateful-apps-'));
  const knex = knexFactory({
    client: 'better-sqlite3',
    connection: { filename: join(folder, 'stateful-apps.sqlite') },
    useNullAsDefault: true,
  });
  // Test data does not need to survive a crash.
  await knex.raw('pragma synchronous = off');
  await knex.raw('pragma journal_mode = memory');
  return {
    knex,
    close: async () => {
      await knex.destroy();
      await rm(folder, { recursive: true });
    },
  };
}
