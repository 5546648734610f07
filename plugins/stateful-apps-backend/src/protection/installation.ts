import { Config } from '@backstage/config';
import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';

const TABLE = 'installation';
const ADOPT_KEY = 'statefulApps.adoptDatabaseOf';

const normalized = (url: unknown) =>
  String(url ?? '')
    .trim()
    .toLowerCase()
    .replace(/\/+$/, '');

export interface Installation {
  /** All backend replicas with this database share it. A new database has another, and so deletes no earlier snapshot. */
  installation: string;
  /** Set if another backend created this database, and may still own its backups and snapshots. */
  whyNotOwner?: string;
}

/** A copy of the database has the original's ID and index, so the right to prune is tied to `backend.baseUrl`. */
export async function readInstallation(
  knex: Knex,
  config: Config,
): Promise<Installation> {
  const own = normalized(config.getOptional('backend.baseUrl'));
  await knex(TABLE)
    .insert({ singleton: 1, id: randomUUID() })
    .onConflict('singleton')
    .ignore();
  await knex(TABLE)
    .whereNull('base_url')
    .orWhere({ base_url: normalized(config.getOptional(ADOPT_KEY)) })
    .update({ base_url: own });
  const [{ id, base_url: owner }] = await knex(TABLE);
  return {
    installation: id,
    ...(owner !== own && {
      whyNotOwner: `No backup or snapshot expires, because this database belongs to the Backstage at ${owner}. If that one has moved here, or no longer runs, set ${ADOPT_KEY} to ${owner}. In a copy such as staging, leave it unset.`,
    }),
  };
}
