import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';

/** The ID that all backend replicas with this database share. A new database has another, and so deletes no earlier snapshot. */
export async function readInstallationId(knex: Knex): Promise<string> {
  await knex('installation')
    .insert({ singleton: 1, id: randomUUID() })
    .onConflict('singleton')
    .ignore();
  const [{ id }] = await knex<{ id: string }>('installation');
  return id;
}
