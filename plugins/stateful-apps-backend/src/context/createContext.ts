import { FaultBoundary } from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { systemClock } from '../lib/clock';
import { discardSilentConnections } from '../lib/database/discardSilentConnections';
import { openDatabase } from '../lib/database/openDatabase';
import { StartupRetry } from '../lib/database/StartupRetry';
import { Teardown } from '../lib/Teardown';
import { Dependencies } from './dependencies';

/** The controls of a startup. They outlast it, so that a failed one can be reported and undone. */
export interface Startup {
  boundary: FaultBoundary;
  teardown: Teardown;
  retry: StartupRetry;
}

/** What every part of the plugin is given. */
export interface PluginContext extends Dependencies, Startup {
  knex: Knex;
}

/** Waits for the database, and migrates it. */
export async function createContext(
  given: Dependencies & Startup,
): Promise<PluginContext> {
  const { database, retry, teardown } = given;
  const knex = await retry.run(() => database.getClient());
  teardown.add(discardSilentConnections(knex, systemClock));
  await retry.run(() => openDatabase(database));
  return { ...given, knex };
}
