import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../__testUtils__/approvedRun';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';
import { RepairTraces } from './RepairTraces';

const databases = TestDatabases.create({ disableDocker: true });

it.each(databases.eachSupportedId())(
  'lists only the losses that were approved and not stopped, in %s',
  async id => {
    const knex = await openDatabase(
      mockServices.database({ knex: await databases.init(id), migrations: {} }),
    );
    const journal = new DatabaseRepairJournal(knex);
    const inputs = quorumLostInputs();
    const { plan } = approvedRun(inputs);
    for (const [repair, state, loss] of [
      ['recreate-claim', 'done', { replicas: ['db-0'] }],
      ['recreate-claim', 'stopped', { replicas: ['db-1'] }],
      ['delete-snapshot', 'done', { replicas: ['db-2'] }],
      ['scale', 'done', undefined],
    ]) {
      await journal.add(
        approvedRun(inputs, { request: { repair }, plan: { ...plan, loss } }),
      );
      const hold = await journal.take((await journal.open())[0], 'backend');
      await journal.end(hold, { state, why: 'Ended.', endedAt: inputs.now });
    }
    const traces = new RepairTraces({
      knex,
      clock: new ManualClock(),
      logger: mockServices.logger.mock(),
    });
    while (!traces.of(inputs.ref).savedAt) await new Promise(setImmediate);
    expect(traces.of(inputs.ref).discarded).toEqual([
      { replica: 'db-0', at: inputs.now },
    ]);
  },
);
