import { mockServices } from '@backstage/backend-test-utils';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../__testUtils__/approvedRun';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { openDatabase } from '../lib/database/openDatabase';
import { CurrentRuns } from './CurrentRuns';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';

it('follows the run of another backend replica, and notices when its heartbeat stops', async () => {
  const { knex, close } = await openFileDatabase();
  const journal = new DatabaseRepairJournal(
    await openDatabase(mockServices.database({ knex, migrations: {} })),
  );
  const clock = new ManualClock();
  const runs = new CurrentRuns({
    knex,
    clock,
    logger: mockServices.logger.mock(),
  });
  const { ref } = await journal.add(approvedRun(quorumLostInputs()));
  const after = async ms => {
    await clock.advance(ms);
    await runs.refresh();
    const { latest, isAbandoned } = runs.of(ref);
    return isAbandoned ? 'abandoned' : latest.state;
  };
  try {
    expect(await after(0)).toBe('running');
    expect(await after(31_000)).toBe('abandoned');
    const hold = await journal.take((await journal.open())[0], 'other');
    expect(await after(1_000)).toBe('running');
    expect(await after(31_000)).toBe('abandoned');
    await journal.end(hold, {
      state: 'done',
      why: 'Done.',
      endedAt: new Date(clock.now()).toISOString(),
    });
    expect(await after(3_600_000)).toBe('done');
  } finally {
    await close();
  }
});
