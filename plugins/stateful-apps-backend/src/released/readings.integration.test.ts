import { mockServices } from '@backstage/backend-test-utils';
import {
  caveatsOfRun,
  lossOfRun,
} from '@stateful-apps/backstage-plugin-common/internal';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseRepairJournal } from '../operations/journal/DatabaseRepairJournal';
import { presentRun } from '../operations/journal/restricted';
import { emptyDatabases } from './__testUtils__/emptyDatabases';
import { Recording } from './__testUtils__/Recording';
import { loadSnapshot, readSnapshot } from './__testUtils__/snapshot';

const databases = emptyDatabases();

jest.setTimeout(100_000);

const FORMAT_1 = ['rebuild', 'restart'];

// The snapshots hold what 0.10.0 shows. Update one only for a reworded message.
it.each([
  ...FORMAT_1,
  ...['2', '3', '3-operations', '4', '4-operations', '4-rebuild'],
  ...['4-upgrade', '4-volume-restore', '5', '6', '7'],
])('reads the caveats and losses of the recording %s as before', async name => {
  const knex = await databases.init('SQLITE_3');
  if (FORMAT_1.includes(name)) await new Recording(name).load(knex, 'finished');
  else await loadSnapshot(knex, readSnapshot(name));
  await openDatabase(mockServices.database({ knex, migrations: {} }));

  const journal = new DatabaseRepairJournal(knex);
  const readings = [];
  for (const row of await knex('repairs').orderBy(['approved_at', 'id'])) {
    const run = presentRun(await journal.find(row, row.id), false);
    readings.push({
      run: `${run.request.repair}: ${run.state}`,
      caveats: caveatsOfRun(run),
      loss: lossOfRun(run),
    });
  }
  expect(readings).toMatchSnapshot();
});
